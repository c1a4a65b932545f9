import type Hls from 'hls.js';
import { canSeek } from './webkit.ts';

/**
 * Returns the function that notes where a video is, so that it continues there when it has been loaded again. Each load counts a
 * broadcast's time from the oldest segment in the playlist, so there the place is a segment and a time within it. If that segment has left
 * the playlist, the player starts at the live edge.
 */
export function keepPlace(video: HTMLVideoElement & { api?: Hls }, isLive: boolean): () => void {
  let place: { seconds: number; segment?: number | string } | undefined;
  const segments = () => video.api?.latestLevelDetails?.fragments ?? [];

  video.addEventListener(canSeek, () => {
    const start = isLive ? segments().find(({ sn }) => sn === place?.segment)?.start : 0;
    if (place && start !== undefined) video.currentTime = start + place.seconds;
    place = undefined;
  });

  return () => {
    const { currentTime } = video;
    if (!currentTime) return; // the last attempt has loaded nothing
    const segment = isLive ? segments().find(({ start, end }) => start <= currentTime && currentTime <= end) : undefined;
    place = { seconds: currentTime - (segment?.start ?? 0), segment: segment?.sn };
  };
}
