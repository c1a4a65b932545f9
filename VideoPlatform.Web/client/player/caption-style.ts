// Lets the viewer choose the size and colours of captions, for every video in this browser.
import { keep, keptAt } from '../kept.js';

export interface CaptionStyle {
  scale: number;
  /** CSS declarations. Empty for the defaults, so that the caption settings of the operating system apply. */
  colours: string;
}

const storageKey = 'player-caption-style';
const isDark = (colour: string) => colour.startsWith('#0000');
const defaultOf = (field: HTMLSelectElement) => [...field.options].find(option => option.defaultSelected)?.value ?? '';

/** Calls back with the remembered style, and after each change. Returns the function that opens the dialog. */
export function captionStyle(player: HTMLElement, onChange: (style: CaptionStyle) => void): () => void {
  const dialog = player.parentElement?.querySelector('.caption-style') as HTMLDialogElement;
  const fields = [...dialog.querySelectorAll('select')];
  const [size, colour, background] = fields;

  const apply = () => {
    const edge = background.value === 'transparent' ? `0 0 3px ${isDark(colour.value) ? '#fff' : '#000'}` : undefined;
    const colours = `color: ${colour.value}; background: ${background.value}; text-shadow: ${edge ? [edge, edge, edge] : 'none'};`;
    dialog.querySelector('.sample span')?.setAttribute('style', `font-size: ${size.value}em; ${colours}`);
    onChange({ scale: Number(size.value), colours: [colour, background].every(field => field.value === defaultOf(field)) ? '' : colours });
  };
  const restore = (kept: Record<string, string> | null) => {
    for (const field of fields) {
      field.value = kept?.[field.dataset.style as string] ?? '';
      field.value ||= defaultOf(field); // a select takes no value that it does not offer
    }
    apply();
  };

  dialog.addEventListener('change', () => {
    keep(storageKey, Object.fromEntries(fields.map(field => [field.dataset.style, field.value])));
    apply();
  });
  dialog.querySelector('[data-defaults]')?.addEventListener('click', () => {
    keep(storageKey, undefined);
    restore(null);
  });
  dialog.querySelector('[data-close]')?.addEventListener('click', () => dialog.close());
  restore(keptAt(storageKey));

  const item = player.querySelector('[data-caption-style]') as HTMLElement;
  const openFromMenu = (event: Event) => {
    event.preventDefault();
    event.stopImmediatePropagation();
    (item.parentElement as HTMLElement).hidden = true;
    player.focus(); // the dialog gives the focus back to it
    dialog.showModal();
  };
  item.addEventListener('click', openFromMenu, true);
  item.addEventListener('keydown', event => ['Enter', ' '].includes(event.key) && openFromMenu(event), true);
  return () => dialog.showModal();
}
