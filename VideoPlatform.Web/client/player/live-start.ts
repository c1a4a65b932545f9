import type Hls from 'hls.js';

/** Seconds into the buffer, so that rounding cannot leave the position before it. */
const margin = 0.01;

/**
 * Starts a low-latency broadcast whose first audio playlist came late. hls.js then loads audio from a later position than video, and seeks
 * to where there is none. The video loader waits for that seek, and the audio loader for more video.
 */
export function liveStart(video: HTMLVideoElement & { api?: Hls }): void {
  let timer: number | undefined;
  video.addEventListener('seeking', () => {
    clearInterval(timer);
    timer = setInterval(skip, 500);
  });

  function skip(): void {
    const { api, buffered } = video;
    if (!api || !video.isConnected || !video.seeking || video.played.length) {
      clearInterval(timer);
      return;
    }
    const { main, audio } = api.inFlightFragments;
    const isStuck = main.state === 'IDLE' && audio?.state === 'PARSED';
    if (isStuck && buffered.length && video.currentTime < buffered.start(0)) video.currentTime = buffered.start(0) + margin;
  }
}
