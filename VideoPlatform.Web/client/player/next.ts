import { keep, keptAt } from '../kept.js';

const countdownSeconds = 8;
const storageKey = 'player-autoplay';

/** Goes on with a playlist's next video after a countdown, unless the viewer has turned that off, cancels it or plays this one again. */
export function next(player: HTMLElement, video: HTMLVideoElement): void {
  const box = player.querySelector<HTMLElement>('.up-next');
  if (!box) return;
  let timer: number | undefined;

  const autoplay = player.querySelector('[value=autoplay]') as HTMLElement & { checked: boolean };
  autoplay.checked = keptAt(storageKey) !== false;
  // The menu sends no event when an item is unchecked.
  new MutationObserver(() => keep(storageKey, autoplay.checked)).observe(autoplay, { attributeFilter: ['aria-checked'] });

  const count = (seconds: number) => {
    box.querySelector('[data-countdown]')?.replaceChildren(`(${seconds})`);
    if (seconds > 0) timer = setTimeout(count, 1000, seconds - 1);
    else box.querySelector('a')?.click();
  };
  const cancel = () => {
    clearTimeout(timer);
    box.querySelector('[data-countdown]')?.replaceChildren();
    if (box.contains(document.activeElement)) player.focus();
    box.hidden = true;
  };

  video.addEventListener('ended', () => {
    cancel();
    box.hidden = false;
    if (player.contains(document.activeElement)) box.querySelector('a')?.focus();
    if (autoplay.checked) count(countdownSeconds);
  });
  video.addEventListener('seeking', cancel);
  video.addEventListener('play', cancel);
  box.querySelector('button')?.addEventListener('click', cancel);
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && cancel());
}
