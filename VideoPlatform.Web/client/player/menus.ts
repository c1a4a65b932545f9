/** Lets player.css lay out a menu's items in rows. media-chrome has a variable for their direction, but none for wrapping. */
export function menus(player: HTMLElement): void {
  for (const menu of player.querySelectorAll('media-settings-menu, [slot=submenu]')) {
    const textContent = 'slot:not([name]) { flex-wrap: var(--menu-wrap, nowrap); }';
    menu.shadowRoot?.append(Object.assign(document.createElement('style'), { textContent }));
  }
}
