// Follows which seconds a viewer plays. Each is reported until the server has it, and then no more: after a course's reset, it must not
// count again.
import { isEarly } from './early.ts';

export interface Played {
  played: { start: number; end: number }[];
  position: number;
  duration: number;
  /** The seconds since the source was loaded. With its duration, this tells the server which version it is. */
  age: number;
}

/** What is not yet reported of one loaded source. After an edit, the next one can be another version. */
type Source = { engine?: object; loadedAt: number; duration: number; played: Played['played']; position?: number };

const everyMs = 30_000;

/** Requests that outlast their page can have 64 KiB together. */
const maxRanges = 300;

/** `send` returns whether the report is done with. Otherwise it is sent again later. */
export function followPlayback(root: EventTarget, send: (report: Played) => Promise<boolean>): void {
  const sources: Source[] = [];
  let position: number | undefined;

  function follow({ type, target }: Event): void {
    if (!(target as Element).matches('hls-video')) return;
    const video = target as HTMLVideoElement;
    const engine = (target as { api?: object }).api; // hls.js keeps its playlist when it recovers from an error
    if (sources.length === 0 || (type === 'loadedmetadata' && (!engine || engine !== sources.at(-1)?.engine))) {
      sources.push({ engine, loadedAt: Date.now(), duration: video.duration, played: [] });
    }
    const source = sources.at(-1) as Source;
    const now = video.seeking || isEarly(video.src) || !Number.isFinite(video.duration) ? undefined : video.currentTime;
    if (now && now !== position) {
      source.position = now;
      source.duration = video.duration;
    }
    if (type === 'timeupdate' && position !== undefined && now !== undefined && now > position && wasPlayed(video, position, now)) {
      const last = source.played.at(-1);
      if (last?.end === position) last.end = now;
      else source.played.push({ start: Math.max(position, 0), end: now });
    }
    position = now;
  }

  async function reportOf(source: Source): Promise<void> {
    const { position, duration } = source;
    if (position === undefined) return;
    const played = source.played.splice(0, maxRanges);
    if (source.played.length === 0) source.position = undefined;
    if (await send({ played, position, duration, age: Math.max(Date.now() - source.loadedAt, 0) / 1000 })) return;
    source.played.unshift(...played);
    source.position ??= position;
  }

  function report(): void {
    for (const source of sources) void reportOf(source);
  }

  for (const event of ['loadedmetadata', 'play', 'seeking', 'seeked', 'timeupdate']) root.addEventListener(event, follow, true);
  for (const event of ['pause', 'ended']) root.addEventListener(event, report, true);
  addEventListener('pagehide', report);
  document.addEventListener('visibilitychange', report);
  setInterval(report, everyMs);
}

/** The position also moves when a source is loaded again and resumes. */
function wasPlayed({ played }: HTMLVideoElement, from: number, to: number): boolean {
  return Array.from({ length: played.length }).some((_, i) => played.start(i) <= from + 0.5 && played.end(i) >= to - 0.5);
}
