import type Hls from 'hls.js';
import type { Events, Fragment } from 'hls.js';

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

  // After an error, the event does not say whether the viewer or the browser has paused.
  const pause = video.pause.bind(video);
  video.pause = () => {
    isPlaying = false;
    video.autoplay = false; // a reset would start it again
    pause();
  };
  // Media Chrome ignores its buttons while the video has an error.
  video.parentElement?.addEventListener('mediapauserequest', () => video.error && video.pause());

  video.addEventListener('error', recoverSoon);
  video.addEventListener('hls', event => {
    isFatal = false;
    const api = (event as CustomEvent<Hls>).detail;
    api.on('hlsError' as Events.ERROR, (_, { fatal, type, details }) => {
      if (fatal && type === 'mediaError') fail();
      else if (details === 'mediaSourceRequiresReset') resume();
    });
    if (api.config.liveDurationInfinity) return; // a broadcast is better off if hls.js skips what is damaged
    limitResets(api);
    refuseGaps(api, fail);
  });

  function fail(): void {
    isFatal = true;
    recoverSoon();
  }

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

/** hls.js counts failed appends in a row. After a reset it appends the segment before the damaged one, so it would never give up. */
function limitResets(api: Hls): void {
  const { appendErrorMaxRetry } = api.config;
  let damaged: Fragment | undefined;
  let resets = 0;
  api.on('hlsError' as Events.ERROR, (_, { details, frag }) => {
    if (details !== 'mediaSourceRequiresReset' || !frag) return;
    damaged = frag;
    if (++resets >= appendErrorMaxRetry + api.levels.length) api.config.appendErrorMaxRetry = 1;
  });
  api.on('hlsFragChanged' as Events.FRAG_CHANGED, (_, { frag }) => {
    if (!damaged || frag.start <= damaged.start) return;
    resets = 0;
    api.config.appendErrorMaxRetry = appendErrorMaxRetry;
  });
}

/** A segment that fails again after a reset can count as a gap, which hls.js skips silently. */
function refuseGaps(api: Hls, fail: () => void): void {
  api.once('hlsMediaDetached' as Events.MEDIA_DETACHED, () =>
    api.on('hlsFragBuffered' as Events.FRAG_BUFFERED, (_, { frag }) => {
      if (!frag.gap) return;
      frag.gap = false;
      fail();
    }),
  );
}
