// Reports which seconds a learner has played of a graded link. Each is reported until the server has it, and then no more: after a
// course's reset, it must not count again.
import { isEarly } from '../player/early.ts';
import { t } from '../texts.js';
import { call, type Refusal } from './api.ts';

/** What was played of one loaded source. After an edit, the next one can be another version. */
type Source = { engine?: object; loadedAt: number; duration: number; played: { start: number; end: number }[] };

const everyMs = 30_000;
const maxRanges = 1000;

/** Opening a link makes the server look at the gradebook, where a reset can have changed the score. */
const lookedWithinMs = [4000, 15_000];

export function reportProgress(root: HTMLElement, shown: Element): void {
  const sources: Source[] = [];
  let position: number | undefined;

  function follow({ type, target }: Event): void {
    const video = target as HTMLVideoElement;
    const engine = (target as { api?: object }).api; // hls.js keeps its playlist when it recovers from an error
    if (type === 'loadedmetadata' && (!engine || engine !== sources.at(-1)?.engine)) {
      sources.push({ engine, loadedAt: Date.now(), duration: video.duration, played: [] });
    }
    const source = sources.at(-1);
    const now = video.seeking || isEarly(video.src) || !Number.isFinite(video.duration) ? undefined : video.currentTime;
    if (
      source &&
      type === 'timeupdate' &&
      position !== undefined &&
      now !== undefined &&
      now > position &&
      wasPlayed(video, position, now)
    ) {
      const last = source.played.at(-1);
      if (last?.end === position) last.end = now;
      else source.played.push({ start: Math.max(position, 0), end: now });
      source.duration = video.duration;
    }
    position = now;
  }

  async function send(source?: Source): Promise<void> {
    const id = root.querySelector<HTMLElement>('[data-player]')?.dataset.player;
    if (!id) return;
    const played = source?.played.splice(0, maxRanges) ?? [];
    const report = { video_id: id, played, duration: source?.duration, age: source && Math.max(Date.now() - source.loadedAt, 0) / 1000 };
    try {
      const score = await call<{ percent: number; is_overridden: boolean }>('POST', 'lti/session/progress', report);
      const note = score.is_overridden ? ` ${t('Your course has another grade for you, which stays.')}` : '';
      shown.textContent = t('Watched: {0}%', score.percent) + note;
    } catch (failure) {
      const { status, message } = failure as Refusal;
      shown.textContent = status === 401 ? message : t('Your progress has not been saved yet.');
      if (status !== 401) source?.played.unshift(...played);
    }
  }

  function report(): void {
    for (const source of sources) if (source.played.length > 0) void send(source);
  }

  for (const event of ['loadedmetadata', 'play', 'seeking', 'seeked', 'timeupdate']) root.addEventListener(event, follow, true);
  for (const event of ['pause', 'ended']) root.addEventListener(event, report, true);
  addEventListener('pagehide', report);
  document.addEventListener('visibilitychange', report);
  setInterval(report, everyMs);
  for (const delay of lookedWithinMs) setTimeout(() => send(), delay);
  void send();
}

/** The position also moves when a source is loaded again and resumes. */
function wasPlayed({ played }: HTMLVideoElement, from: number, to: number): boolean {
  return Array.from({ length: played.length }).some((_, i) => played.start(i) <= from + 0.5 && played.end(i) >= to - 0.5);
}
