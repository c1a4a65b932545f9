import type Hls from 'hls.js';
import type { Events } from 'hls.js';

/** Milliseconds in which hls.js can recover by itself, such as with another codec. */
const grace = 1000;

/** Another failure within this many seconds of media is the same one. */
const samePlace = 10;

/**
 * Continues after media that the browser could not buffer or decode. hls.js does not notice a decoding error once it has nothing more to
 * load.
 */
export function recovery(
  video: HTMLVideoElement & { api?: Hls },
  reload: (position: number, isPlaying: boolean) => void,
  giveUp: () => void,
): void {
  // The element can forget both when hls.js resets it.
  let position = 0;
  let isPlaying = false;
  let failedAt = Number.NaN;
  video.addEventListener('timeupdate', () => {
    if (video.readyState) position = video.currentTime;
  });
  video.addEventListener('play', () => {
    isPlaying = true;
  });
  video.addEventListener('pause', () => {
    if (!video.error) isPlaying = false;
  });

  video.addEventListener('error', () => recoverIf(() => Boolean(video.error)));
  video.addEventListener('hls', event => {
    (event as CustomEvent<Hls>).detail.on('hlsError' as Events.ERROR, (_, { fatal, type, details }) => {
      if (fatal && type === 'mediaError') recoverIf(() => true);
      else if (details === 'mediaSourceRequiresReset' && isPlaying) video.play().catch(() => {});
    });
  });

  function recoverIf(isStillBroken: () => boolean): void {
    const { api } = video;
    setTimeout(() => {
      if (!api || api !== video.api || !video.isConnected || !isStillBroken()) return;
      if (Math.abs(position - failedAt) < samePlace) giveUp();
      else reload(position, isPlaying);
      failedAt = position;
    }, grace);
  }
}
