// Renews the playback token of a long lecture or a paused tab. The page's tokens last four hours, and fetching it again gives a new one.
import type Hls from 'hls.js';
import { pageAt } from '../page.js';

const renewAfter = 3 * 3600_000;
const retryAfter = 5000;
const checkEvery = 60_000;

const tokenOf = (address: string | null | undefined) => address?.match(/[?&]token=([^&#]+)/)?.[1];

/** Keeps the current token in `player.dataset.token`, and puts it into every request of hls.js. */
export function token(player: HTMLElement, video: HTMLVideoElement & { api?: Hls }, reload: (source: string) => void): void {
  const first = tokenOf(video.src);
  if (!first) return;
  player.dataset.token = first;
  if (tokenOf(location.search)) return; // a private link, which is meant to expire

  // Unlike a timer, the clock also runs while the computer sleeps.
  let due = Date.now() + renewAfter;
  let renewing: Promise<void> | undefined;
  const current = (address: string) => address.replace(/([?&]token=)[^&#]+/, `$1${player.dataset.token}`);

  async function renew(): Promise<void> {
    const page = await pageAt(location.href).catch(() => undefined);
    const fresh = tokenOf(page?.querySelector(`[data-player="${player.dataset.player}"] hls-video`)?.getAttribute('src'));
    due = Date.now() + (page ? renewAfter : retryAfter);
    renewing = undefined;
    if (!fresh) return;
    player.dataset.token = fresh;
    for (const track of video.querySelectorAll('track')) track.src = current(track.src);
    for (const link of document.querySelectorAll('a')) {
      if (link.origin === location.origin && link.pathname.includes(`/${player.dataset.player}/`) && !link.closest('.description')) {
        link.search = current(link.search);
      }
    }
    if (!video.api) reload(current(video.src)); // the browser plays HLS itself
  }

  function renewIfDue(): Promise<void> | undefined {
    if (Date.now() >= due && player.isConnected) renewing ??= renew();
    return renewing;
  }

  setInterval(renewIfDue, checkEvery);
  video.addEventListener('play', renewIfDue);
  video.addEventListener('hls', event => {
    (event as CustomEvent<Hls>).detail.config.xhrSetup = async (request, address) => {
      await renewIfDue();
      request.open('GET', current(address), true);
    };
  });
}
