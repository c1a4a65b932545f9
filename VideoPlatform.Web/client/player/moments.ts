// Links to a moment: ?t= in the page's address, and elements with data-seek.
import { secondsOf } from '../time.ts';

/** Reads the time from the query, or from the fragment, where it ends up behind a share link. */
export function linkedMoment(): number | undefined {
  return secondsOf(new URLSearchParams(`${location.search}${location.hash.replace(/[#?]/g, '&')}`).get('t') ?? '');
}

export function moments(player: HTMLElement, video: HTMLVideoElement): void {
  document.addEventListener('click', event => {
    const target = (event.target as Element).closest<HTMLElement>('[data-seek]');
    if (!target || !player.isConnected || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    video.currentTime = Number(target.dataset.seek);
    video.play().catch(() => {});
    player.scrollIntoView({ block: 'nearest' });
  });

  const button = document.querySelector<HTMLElement>('[data-copy-moment]');
  if (!button) return;
  const address = new URL(button.dataset.copy as string);
  button.hidden = false;
  button.addEventListener('click', () => {
    address.searchParams.set('t', `${Math.floor(video.currentTime)}`);
    button.dataset.copy = address.href; // app.js copies it when the click reaches the document
  });
}
