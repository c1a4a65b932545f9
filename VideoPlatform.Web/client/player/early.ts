// Plays a video that is still being processed. With the seekable manifest, workers encode what the player asks for.
import type Hls from 'hls.js';
import type { Events } from 'hls.js';

/** With this many seconds in the buffer, the workers are faster than playback. */
const safeBuffer = 24;

export const isEarly = (source: string): boolean => /[?&](early|seekable)=1/.test(source);

/**
 * A late segment says nothing about the connection, and another rendition would have to be encoded first. So Auto keeps the first rendition
 * until the buffer is full, again after each seek, and for good once a better one has caused a stall.
 */
export function seekable(video: HTMLVideoElement): void {
  let hold: ((wanted: boolean) => void) | undefined;
  let isHeld = true;
  let hasStalled = false;
  video.addEventListener('seeking', () => hold?.(true));
  video.addEventListener('waiting', () => {
    hasStalled ||= !isHeld && !video.seeking;
    hold?.(true);
  });
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    hold = undefined;
    if (!video.src.includes('seekable=1')) return;

    // The retries outlast the lease of a killed worker. The gateway can hold a request for 5 s before the server's own wait.
    api.config.fragLoadPolicy = {
      default: {
        ...api.config.fragLoadPolicy.default,
        maxTimeToFirstByteMs: 20_000,
        errorRetry: { maxNumRetry: 20, retryDelayMs: 250, maxRetryDelayMs: 1000 },
      },
    };
    api.on('hlsManifestParsed' as Events.MANIFEST_PARSED, (_, { levels, firstLevel }) => {
      hold = wanted => {
        isHeld = wanted;
        api.config.minAutoBitrate = wanted ? (levels[firstLevel]?.bitrate ?? 0) : 0;
        api.capLevelToPlayerSize = !wanted;
        if (wanted) api.autoLevelCapping = firstLevel;
      };
      hold(true);
      api.startLevel = firstLevel;
    });
    api.on('hlsFragBuffered' as Events.FRAG_BUFFERED, () => {
      if (!hasStalled && (api.mainForwardBufferInfo?.len ?? 0) >= safeBuffer) hold?.(false);
    });
  });
}
