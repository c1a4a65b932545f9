/** Keeps the keyboard's focus visible, and lets Escape close a tooltip. */
export function focus(player: HTMLElement, video: HTMLVideoElement): void {
  // media-chrome hides the controls after two seconds, even one that has the focus.
  const holdControls = (isHeld: boolean) => {
    if (isHeld === player.hasAttribute('data-held')) return;
    player.toggleAttribute('data-held', isHeld);
    player.toggleAttribute('userinactive', !isHeld && !player.matches(':hover'));
    player.setAttribute('autohide', isHeld ? '-1' : '2');
  };
  player.addEventListener('focusin', event => {
    const isControl = (event.target as Element).closest('.controls, media-settings-menu') !== null;
    holdControls(isControl && (event.composedPath()[0] as Element).matches(':focus-visible'));
  });
  player.addEventListener('focusout', ({ relatedTarget }) => player.contains(relatedTarget as Node) || holdControls(false));

  // The large button disappears.
  video.addEventListener('play', () => player.querySelector('.first-play:focus') && player.focus({ preventScroll: true }));

  const tooltips = '--media-tooltip-display';
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && player.style.setProperty(tooltips, 'none'));
  for (const type of ['focusin', 'pointerover']) player.addEventListener(type, () => player.style.removeProperty(tooltips));
}
