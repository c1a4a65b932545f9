import { positionOf } from './positions.ts';
import { t } from './texts.js';

const watchedAt = (entry: HTMLElement): number => positionOf(entry.dataset.entry)?.on ?? 0;

/** Scrolls a playlist to its current video, and offers to continue the one that the viewer left last, or the next unfinished. */
export function preparePlaylists(): void {
  const current = document.querySelector<HTMLElement>('.entries [aria-current]');
  current?.closest('.entries')?.scrollTo(0, current.offsetTop - current.offsetHeight);

  const button = document.querySelector<HTMLAnchorElement>('[data-continue]');
  const entries = [...document.querySelectorAll<HTMLAnchorElement>('[data-entry]')];
  const [last] = entries.filter(watchedAt).sort((one, other) => watchedAt(other) - watchedAt(one));
  if (!button || !last) return;
  const next = entries.slice(entries.indexOf(last)).find(entry => entry.querySelector('.finished[hidden]'));
  if (!next) return;
  button.href = next.href;
  button.lastElementChild?.replaceChildren(t('Continue watching'));
  next.ariaCurrent = 'true';
}
