// The switch for spoken descriptions. They are no text track of the video, so no menu can show them as subtitles.
import { fetchCues, plainOf } from '../captions/cues.ts';
import { inLanguage } from '../captions/shown.ts';
import { keep, keptAt } from '../kept.js';
import { narrate } from './narration.ts';
import { narrator } from './narrator.ts';

interface Track {
  language: string;
  url: string;
}

const storageKey = 'player-descriptions';
const noticeMs = 8000;

export function descriptions(player: HTMLElement, video: HTMLVideoElement): void {
  const button = player.querySelector('.describe') as HTMLButtonElement;
  const region = player.querySelector('.described') as HTMLElement;
  let isWanted = keptAt(storageKey) === true;
  let running: AbortController | undefined;

  async function load(track: Track, signal: AbortSignal) {
    const address = new URL(track.url, location.href);
    if (player.dataset.token) address.searchParams.set('token', player.dataset.token);
    try {
      return (await fetchCues(address.href)).cues.map(cue => ({ start: cue.start, text: plainOf(cue) }));
    } catch {
      if (!signal.aborted) fail();
      return [];
    }
  }

  /** The remembered choice stays, and the switch tries again. */
  function fail() {
    isWanted = false;
    apply();
    const notice = Object.assign(document.createElement('p'), { textContent: button.dataset.failed });
    region.append(notice);
    setTimeout(() => notice.remove(), noticeMs);
  }

  function apply() {
    running?.abort();
    const tracks = (JSON.parse(button.dataset.tracks ?? '[]') as Track[]).map(each => ({
      ...each,
      language: each.language.split('-x-')[0],
    }));
    const track = inLanguage(tracks, [...navigator.languages, document.documentElement.lang]) ?? tracks[0];
    button.hidden = !track;
    button.setAttribute('aria-checked', `${isWanted}`);
    if (!track || !isWanted) return;
    running = new AbortController();
    narrate(player, video, load(track, running.signal), narrator(video, region, track.language), running.signal);
  }

  button.addEventListener('click', () => {
    isWanted = !isWanted;
    keep(storageKey, isWanted || undefined);
    apply();
  });
  player.addEventListener('fresh', event => {
    if (!button.hidden) return;
    button.dataset.tracks = (event as CustomEvent<Element>).detail.querySelector('.describe')?.getAttribute('data-tracks') ?? '[]';
    apply();
  });
  apply();
}
