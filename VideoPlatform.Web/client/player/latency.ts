import type Hls from 'hls.js';
import type { Events } from 'hls.js';

/** Playing faster would take too long to make up for more seconds than this. */
const maxBehind = 2;

/** hls.js keeps a second more in its buffer after each stall. It gives that up after this many milliseconds without one. */
const calmAfter = 20_000;

/** With low latency, keeps the player as near to the broadcast as the playlist allows, unless the viewer has paused or gone back. */
export function latency(player: HTMLElement, video: HTMLVideoElement & { api?: Hls }): void {
  let holdBack = 0;
  let isFollowing = true;
  let stalledAt = 0;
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

  const follow = (wanted: boolean) => () => {
    isFollowing = wanted;
  };
  player.addEventListener('mediapauserequest', follow(false), true);
  player.addEventListener('mediaseekrequest', follow(false), true);
  player.addEventListener('mediaseektoliverequest', follow(true), true);
  video.addEventListener('waiting', () => {
    stalledAt = performance.now();
  });
  video.addEventListener('timeupdate', () => {
    const { api } = video;
    const edge = api?.liveSyncPosition;
    if (!holdBack || !api || !edge || video.paused || video.seeking) return;
    if (performance.now() - stalledAt > calmAfter && (api.targetLatency ?? 0) > holdBack) api.targetLatency = holdBack;
    if (edge - video.currentTime <= maxBehind / 2) isFollowing = true;
    else if (isFollowing && edge - video.currentTime > maxBehind) video.currentTime = edge;
  });
}
