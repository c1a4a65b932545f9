import type Hls from 'hls.js';

/** A stall up to this many seconds before a discontinuity is at the end of an input: its tracks need not end together. */
const maxGap = 2;

/** A track can begin this many seconds after its segment. */
const margin = 0.1;

/**
 * Takes a broadcast past a reconnect at which hls.js has stopped loading. It aligns the audio playlist at the discontinuity, and finds
 * no next segment if that has moved the playlist by more than the length of the last one.
 */
export function discontinuities(video: HTMLVideoElement & { api?: Hls }): void {
  let timer: number | undefined;
  video.addEventListener('waiting', () => {
    clearInterval(timer);
    timer = setInterval(skip, 500);
  });

  function skip(): void {
    const { api, currentTime } = video;
    if (!api || !video.isConnected || video.readyState >= HTMLMediaElement.HAVE_FUTURE_DATA) {
      clearInterval(timer);
      return;
    }
    if (Object.values(api.inFlightFragments).some(({ state }) => state === 'FRAG_LOADING')) return;
    const fragments = api.latestLevelDetails?.fragments ?? [];
    const next = fragments.find(({ cc, start }, index) => start > currentTime && cc > (fragments[index - 1]?.cc ?? cc));
    if (next && next.start - currentTime < maxGap) video.currentTime = next.start + margin;
  }
}
