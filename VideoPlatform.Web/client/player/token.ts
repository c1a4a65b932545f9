// Renews the playback token of a long lecture or a paused tab. The page's tokens last four hours, and fetching it again gives a new one.
import type Hls from 'hls.js';
import { pageHeaders } from '../page.js';

/** What the page offers now. It has no source if the viewer may no longer watch. */
interface Renewal {
  source?: string | null;
}

export interface Token {
  putInto(address: string): string;
  /** Resolves to undefined during an outage. */
  renew(): Promise<Renewal | undefined>;
}

const renewAfter = 3 * 3600_000;
const retryAfter = 5000;
const checkEvery = 60_000;
const timeout = 15_000;

const tokenOf = (address: string | null | undefined) => address?.match(/[?&]token=([^&#]+)/)?.[1];

async function askPage(player: HTMLElement): Promise<Renewal | undefined> {
  const response = await fetch(location.href, { headers: pageHeaders, signal: AbortSignal.timeout(timeout) });
  if (!response.ok) return [401, 403, 404, 410].includes(response.status) ? {} : undefined;
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  return { source: page.querySelector(`[data-player="${player.dataset.player}"] hls-video`)?.getAttribute('src') };
}

/** Keeps the current token in `player.dataset.token`, and puts it into every request of hls.js. */
export function token(player: HTMLElement, video: HTMLVideoElement & { api?: Hls }, reload: (source: string) => void): Token | undefined {
  const first = tokenOf(video.src);
  if (!first) return undefined;
  player.dataset.token = first;

  // Unlike a timer, the clock also runs while the computer sleeps. A private link is meant to expire.
  let due = tokenOf(location.search) ? Infinity : Date.now() + renewAfter;
  let renewing: Promise<Renewal | undefined> | undefined;
  const current = (address: string) => address.replace(/([?&]token=)[^&#]+/, `$1${player.dataset.token}`);

  function use(source: string): void {
    player.dataset.token = tokenOf(source) ?? ''; // none if the video was published meanwhile
    for (const track of video.querySelectorAll('track')) track.src = current(track.src);
    for (const link of document.querySelectorAll('a')) {
      if (link.origin === location.origin && link.pathname.includes(`/${player.dataset.player}/`) && !link.closest('.description')) {
        link.search = current(link.search);
      }
    }
    if (!video.api || !player.dataset.token) reload(source); // without hls.js, the browser plays HLS itself
  }

  async function load(): Promise<Renewal | undefined> {
    const renewal = await askPage(player).catch(() => undefined);
    due = Date.now() + (renewal ? renewAfter : retryAfter);
    renewing = undefined;
    if (renewal?.source) use(renewal.source);
    return renewal;
  }

  function renew(): Promise<Renewal | undefined> {
    renewing ??= load();
    return renewing;
  }

  const renewIfDue = () => (Date.now() >= due && player.isConnected && player.dataset.token ? renew() : renewing);
  setInterval(renewIfDue, checkEvery);
  video.addEventListener('play', renewIfDue);
  video.addEventListener('hls', event => {
    (event as CustomEvent<Hls>).detail.config.xhrSetup = async (request, address) => {
      await renewIfDue();
      request.open('GET', current(address), true);
    };
  });
  return { putInto: current, renew };
}
