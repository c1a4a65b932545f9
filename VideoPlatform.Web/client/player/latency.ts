import type Hls from 'hls.js';
import type { Events } from 'hls.js';

/** Playing faster would take too long to make up for more seconds than this. */
const maxBehind = 2;

/** hls.js keeps a second more in its buffer after each stall. It gives that up after this many milliseconds without one. */
const calmAfter = 20_000;

/** A shorter pause, in milliseconds, is not the viewer's. */
const minPause = 1000;

/** With low latency, keeps the player as near to the broadcast as the playlist allows, unless the viewer has paused or gone back. */
export function latency(player: HTMLElement, video: HTMLVideoElement & { api?: Hls }): void {
  let holdBack = 0;
  let isFollowing = true;
  let wantsEdge = false;
  let position = 0;
  let stalledAt = 0;
  let pausedAt = Number.NaN;
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    api.on('hlsLevelLoaded' as Events.LEVEL_LOADED, (_, { details }) => {
      holdBack = details.live && details.partTarget ? details.partHoldBack : 0;
      if (!holdBack) return;
      api.config.maxLiveSyncPlaybackRate = 1.1;

      // hls.js waits only 1.6 s for the next part's playlist, and would give up during a pause of the input.
      const timeoutRetry = { maxNumRetry: 20, retryDelayMs: 0, maxRetryDelayMs: 0 };
      api.config.playlistLoadPolicy = { default: { ...api.config.playlistLoadPolicy.default, timeoutRetry } };
    });
  });

  video.addEventListener('pause', ({ timeStamp }) => {
    pausedAt = timeStamp;
  });
  video.addEventListener('play', ({ timeStamp }) => {
    if (timeStamp - pausedAt > minPause) isFollowing = false;
    pausedAt = Number.NaN;
  });
  video.addEventListener('seeking', () => {
    if (video.currentTime < position - 1 && !wantsEdge) isFollowing = false;
    wantsEdge = false;
  });
  player.addEventListener(
    'mediaseektoliverequest',
    () => {
      isFollowing = wantsEdge = true; // media-chrome seeks to the distance of an ordinary stream
      pausedAt = Number.NaN;
    },
    true,
  );
  video.addEventListener('waiting', () => {
    stalledAt = performance.now();
  });
  video.addEventListener('timeupdate', () => {
    const { api } = video;
    if (!video.seeking) position = video.currentTime;
    const edge = api?.liveSyncPosition;
    const isPaused = video.paused || !Number.isNaN(pausedAt); // `paused` changes before the play event arrives
    if (!holdBack || !api || !edge || isPaused || video.seeking) return;
    if (performance.now() - stalledAt > calmAfter && (api.targetLatency ?? 0) > holdBack) api.targetLatency = holdBack;
    if (edge - video.currentTime <= maxBehind / 2) isFollowing = true;
    else if (isFollowing && edge - video.currentTime > maxBehind) video.currentTime = edge;
  });
}
