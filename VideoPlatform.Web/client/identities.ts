// Idiomorph recognizes an element, and those around it, only by an id. Rows and controls have none, so they get one while it works.
const prefix = 'morph:';

/** Their state must never pass to another element. */
const stateful = '[data-key], input:not([type=hidden]), select, textarea, details, media-controller';

export function withIds(part: Element, fresh: Element, change: () => void): void {
  const [before, after] = [identify(part), identify(fresh)];
  for (const [id, element] of [...before, ...after]) {
    // A button without a counterpart is matched by its position, so that "Pause" keeps the focus as "Resume".
    if (element.matches(stateful) || (before.has(id) && after.has(id))) element.setAttribute('id', id);
  }
  try {
    change();
  } finally {
    for (const element of part.querySelectorAll(`[id^="${prefix}"]`)) element.removeAttribute('id');
  }
}

function identify(part: Element): Map<string, Element> {
  const elements = new Map<string, Element>();
  const counts = new Map<string, number>();
  for (const element of part.querySelectorAll(`:is(${stateful}, a, button):not([id], media-controller *)`)) {
    const name = [
      keysOf(element),
      element.closest('form')?.getAttribute('action'),
      element.localName,
      element.getAttribute('name') ?? element.getAttribute('href'),
      element.matches('button, [type=checkbox], [type=radio]') ? element.getAttribute('value') : '',
    ].join('|');
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    elements.set(`${prefix}${name}|${count}`, element);
  }
  return elements;
}

/** Returns the keys of all rows around an element, because a key is unique only in its own list. */
function keysOf(element: Element | null): string {
  const row = element?.closest('[data-key]');
  return row ? `${keysOf(row.parentElement)}/${row.getAttribute('data-key')}` : '';
}
