// Adapts media-chrome's menus to small players, screen readers and the keyboard.
import { t } from '../texts.js';

export function menus(player: HTMLElement): void {
  const settings = player.querySelector('media-settings-menu') as HTMLElement;
  const submenus = [...settings.querySelectorAll('[slot=submenu]')];
  for (const menu of [settings, ...submenus]) {
    // For player.css: media-chrome has a variable for the items' direction, but none for wrapping.
    const textContent = 'slot:not([name]) { flex-wrap: var(--menu-wrap, nowrap); }';
    menu.shadowRoot?.append(Object.assign(document.createElement('style'), { textContent }));
  }
  for (const menu of submenus) name(menu);
  writeSpeeds(player.querySelector('media-playback-rate-menu'));
  settings.shadowRoot?.querySelector('button')?.style.setProperty('display', 'none'); // only its slot is hidden
  player.querySelector('media-settings-menu-button')?.setAttribute('aria-expanded', 'false');

  // The arrow keys would also stop at the items that player.css hides.
  Object.defineProperty(settings, 'items', { get: () => [...settings.children].filter(item => getComputedStyle(item).display !== 'none') });
}

/** media-chrome writes 1.25x in every language. The settings' hint repeats the text of the chosen item. */
function writeSpeeds(menu: Element | null): void {
  if (!menu) return;
  Object.assign(menu, { formatMenuItemText: (_: string, rate: number) => `${rate.toLocaleString(document.documentElement.lang)}×` });
  // The menu has its items already. It writes them again when the attribute changes, and drops the duplicate.
  menu.setAttribute('rates', `${menu.getAttribute('rates')} 1`);
}

/** A submenu has no name. Its first line is a button, which a menu must not contain, with an English label. */
function name(menu: Element): void {
  const title = menu.querySelector('[slot=title]')?.textContent ?? '';
  menu.setAttribute('aria-label', title);
  const back = menu.shadowRoot?.querySelector('button');
  back?.setAttribute('role', 'menuitem');
  back?.setAttribute('aria-label', t('{0}: back to the settings', title));
}
