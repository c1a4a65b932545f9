// Playback positions stay in the browser. Each account has its own, because people share computers.
import { keptAt } from './kept.js';

export interface Position {
  /** Seconds into the video. */
  at: number;
  /** When it was saved, in milliseconds since 1970. */
  on: number;
  /** The playlist in which the video was opened. */
  list?: string | null;
}

/** Seconds from the beginning and from the end in which a video starts from its beginning. */
const margin = 10;

/** Turns `watch:VIDEO` into the key for the account that is signed in, if any. */
export const ownKey = (key: string): string => [key, document.body.dataset.account].filter(Boolean).join(':');

export const positionOf = (videoId: string | undefined): Position | null => keptAt(ownKey(`watch:${videoId}`));

export const canResume = (kept: Position | null, duration = Infinity): boolean =>
  kept !== null && kept.at > margin && kept.at < duration - margin;
