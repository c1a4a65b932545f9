import type Hls from 'hls.js';
import type { Events } from 'hls.js';

/** With low latency, plays a little faster until the player is as near to the broadcast as the playlist allows. */
export function latency(video: HTMLVideoElement): void {
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    api.on('hlsLevelLoaded' as Events.LEVEL_LOADED, (_, { details }) => {
      if (!details.partTarget) return;
      api.config.maxLiveSyncPlaybackRate = 1.1;

      // hls.js waits only 1.6 s for the next part's playlist, and would give up during a pause of the input.
      const timeoutRetry = { maxNumRetry: 20, retryDelayMs: 0, maxRetryDelayMs: 0 };
      api.config.playlistLoadPolicy = { default: { ...api.config.playlistLoadPolicy.default, timeoutRetry } };
    });
  });
}
