import type Hls from 'hls.js';
import type { Events } from 'hls.js';

/** With low latency, plays a little faster until the player is as near to the broadcast as the playlist allows. */
export function latency(video: HTMLVideoElement): void {
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    api.on('hlsLevelLoaded' as Events.LEVEL_LOADED, (_, { details }) => {
      if (details.partTarget > 0) api.config.maxLiveSyncPlaybackRate = 1.1;
    });
  });
}
