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
export function recovery(video: HTMLVideoElement & { api?: Hls }, giveUp: () => void): void {
  let timer: number | undefined;
  let isFatal = false;
  let failedAt: number | undefined;

  // The element can forget both when hls.js resets it.
  let position = 0;
  let isPlaying = false;
  video.addEventListener('timeupdate', () => {
    position = video.currentTime || position;
    if (failedAt !== undefined && Math.abs(position - failedAt) > samePlace) failedAt = undefined;
  });
  video.addEventListener('play', () => {
    isPlaying = true;
  });
  video.addEventListener('pause', () => {
    if (!video.error) isPlaying = false;
  });

  video.addEventListener('error', recoverSoon);
  video.addEventListener('hls', event => {
    isFatal = false;
    (event as CustomEvent<Hls>).detail.on('hlsError' as Events.ERROR, (_, { fatal, type, details }) => {
      if (fatal && type === 'mediaError') {
        isFatal = true;
        recoverSoon();
      } else if (details === 'mediaSourceRequiresReset') resume();
    });
  });

  function recoverSoon(): void {
    clearTimeout(timer);
    timer = setTimeout(recover, grace);
  }

  /** Keeps the instance of hls.js, because a new one would count a broadcast's time from another start. */
  function recover(): void {
    const { api } = video;
    if (!api?.media || !video.isConnected || !(isFatal || video.error)) return;
    if (failedAt !== undefined) {
      giveUp();
      return;
    }
    failedAt = position;
    isFatal = false;
    api.recoverMediaError();
    api.startLoad(position || -1); // a fatal error has stopped it
    resume();
  }

  function resume(): void {
    if (isPlaying) video.play().catch(() => {});
  }
}
