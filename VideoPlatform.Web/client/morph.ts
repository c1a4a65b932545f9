// Changes a part of a page in place with idiomorph, and keeps what the visitor or a script has done there.
import { Idiomorph } from 'idiomorph';
import { withIds } from './identities.ts';

/** These attributes are a field's default. Idiomorph would also overwrite what was typed or chosen. */
const defaults = ['value', 'checked', 'selected'];

const isField = (element: Element) => element.matches('input, option, textarea');
const pathOf = (image: Element) => image.getAttribute('src')?.split('?')[0];

/** Whether paging.js has continued this list, or the list of this link. */
const isLong = (element: Element) => 'isLong' in element && element.isLong === true;

export function morph(part: Element, fresh: Element): void {
  const kept = new Set(part.querySelectorAll('.refusal, .toast')); // a form's error stays until the form is sent again
  withIds(part, fresh, () =>
    Idiomorph.morph(part, fresh, {
      callbacks: {
        beforeNodeMorphed(old, wanted) {
          if (!(wanted instanceof Element)) return true;
          // A player decides by itself whether to take another source.
          if (old.matches('media-controller')) old.dispatchEvent(new CustomEvent('fresh', { detail: wanted }));
          if (belongsToScript(old)) return false;
          if (isLong(old)) for (const row of laterRows(old, wanted)) kept.add(row);
          if (isField(old)) for (const name of defaults) copyAttribute(name, wanted, old);
          // The same image with another token is not loaded again.
          if (old.matches('img') && pathOf(old) === pathOf(wanted)) copyAttribute('src', old, wanted);
          return true;
        },
        beforeAttributeUpdated: (name, element) => name !== 'open' && !(isField(element) && defaults.includes(name)),
        beforeNodeRemoved: node => !kept.has(node),
      },
    }),
  );
}

function belongsToScript(element: Element): boolean {
  return element.matches('media-controller, [data-scripted], [data-video] progress') || (element.matches('a') && isLong(element));
}

/** Returns the rows after the first page, which is all that a response has. */
function laterRows(list: Element, firstPage: Element): Element[] {
  const ids = new Set([...firstPage.children].map(row => row.id));
  const rows = [...list.children].filter(row => row.id);
  return rows.slice(rows.findLastIndex(row => ids.has(row.id)) + 1);
}

function copyAttribute(name: string, from: Element, to: Element): void {
  const value = from.getAttribute(name);
  if (value === null) to.removeAttribute(name);
  else if (value !== to.getAttribute(name)) to.setAttribute(name, value);
}
