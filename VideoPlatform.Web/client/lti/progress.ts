// Reports which hundredths a learner has played of a graded link. Each report has all of them, so a lost one does no harm.
import { isEarly } from '../player/early.ts';
import { t } from '../texts.js';
import { call, type Refusal } from './api.ts';

const partCount = 100;
const everyMs = 30_000;

/** Players begin a little after a video's start, and stop a little before its end. */
const slackSeconds = 0.5;

export function reportProgress(root: HTMLElement, shown: Element): void {
  const parts: number[] = Array(partCount).fill(0);
  let sent = '';

  // The browser forgets what was played whenever the player loads its source again.
  function collect(): void {
    const video = root.querySelector<HTMLVideoElement>('hls-video');
    if (!video?.played || isEarly(video.src) || !Number.isFinite(video.duration)) return;
    const partAt = (seconds: number) => Math.max(0, Math.round((seconds * partCount) / video.duration));
    for (let i = 0; i < video.played.length; i++) {
      const [from, to] = [video.played.start(i), video.played.end(i)];
      if (to - from > slackSeconds) parts.fill(1, partAt(from - slackSeconds), partAt(to + slackSeconds));
    }
  }

  async function send(): Promise<void> {
    collect();
    const report = { video_id: root.querySelector<HTMLElement>('[data-player]')?.dataset.player, parts: parts.join('') };
    if (!report.video_id || report.parts === sent) return;
    sent = report.parts;
    try {
      const { percent } = await call<{ percent: number }>('POST', 'lti/session/progress', report);
      shown.textContent = t('Watched: {0}%', percent);
    } catch (failure) {
      const { status, message } = failure as Refusal;
      shown.textContent = status === 401 ? message : t('Your progress has not been saved yet.');
      if (status !== 401) sent = '';
    }
  }

  root.addEventListener('timeupdate', collect, true);
  for (const event of ['pause', 'ended']) root.addEventListener(event, send, true);
  addEventListener('pagehide', send);
  document.addEventListener('visibilitychange', send);
  setInterval(send, everyMs);
  void send();
}
