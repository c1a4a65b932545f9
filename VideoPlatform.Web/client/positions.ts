// Where the viewer has stopped: by the server's progress, which the page brings along, or else by this browser. In the browser each account
// has its own positions, because people share computers.
import { keep, keptAt } from './kept.js';

export interface Position {
  /** Seconds into the video. */
  at: number;
  /** When it was saved, in milliseconds since 1970. */
  on: number;
  /** The playlist in which the video was opened. */
  list?: string | null;
  /** The server keeps it. This copy only bridges a reload, so that clearing progress on one device clears it on all. */
  isBrief?: boolean;
}

/** Seconds from the beginning and from the end in which a video starts from its beginning. */
const margin = 10;

const briefMs = 60_000;
const keptMs = 90 * 86_400_000;

const served: Record<string, Position & { isFinished: boolean }> = JSON.parse(
  document.querySelector<HTMLElement>('[data-positions]')?.dataset.positions ?? '{}',
);

/** Turns `watch:VIDEO` into the key for the account that is signed in, if any. */
export const ownKey = (key: string): string => [key, document.body.dataset.account].filter(Boolean).join(':');

const hasExpired = (kept: Position | null): boolean => !kept || Date.now() - kept.on > (kept.isBrief ? briefMs : keptMs);

export function positionOf(videoId: string | undefined): Position | null {
  const [local, remote] = [keptAt(ownKey(`watch:${videoId}`)), served[videoId ?? ''] ?? null];
  return hasExpired(local) || (remote && remote.on > local.on) ? remote : local;
}

export const isFinished = (videoId: string): boolean => served[videoId]?.isFinished === true;

/** Keeps this browser's copy of a position, because the server has not got it. */
export function keepLonger(videoId: string | undefined): void {
  const key = ownKey(`watch:${videoId}`);
  if (keptAt(key)) keep(key, { ...keptAt(key), isBrief: false });
}

export const canResume = (kept: Position | null, duration = Infinity): boolean =>
  kept !== null && kept.at > margin && kept.at < duration - margin;

function localKeys(): string[] {
  try {
    return Object.keys(localStorage).filter(key => key.startsWith('watch:'));
  } catch {
    return []; // the browser denies storage
  }
}

/** Lists the videos that the account may have a position in. */
export const watchedIds = (): string[] => [...new Set([...Object.keys(served), ...localKeys().map(key => key.split(':')[1] ?? '')])];

export function forgetPositions(): void {
  for (const id of watchedIds()) keep(ownKey(`watch:${id}`), undefined);
}

export function forgetExpired(): void {
  for (const key of localKeys()) if (hasExpired(keptAt(key))) keep(key, undefined);
}
