// Reports what a learner has played of a graded link, and shows the score.
import { followPlayback, type Played } from '../player/played.ts';
import { t } from '../texts.js';
import { call, type Refusal } from './api.ts';

/** Opening a link makes the server look at the gradebook, where a reset can have changed the score. */
const lookedWithinMs = [4000, 15_000];

export function reportProgress(root: HTMLElement, shown: Element): void {
  async function send(report?: Played): Promise<boolean> {
    const id = root.querySelector<HTMLElement>('[data-player]')?.dataset.player;
    if (!id) return false;
    const body = { video_id: id, played: report?.played ?? [], duration: report?.duration, age: report?.age };
    try {
      const score = await call<{ percent: number; is_overridden: boolean }>('POST', 'lti/session/progress', body);
      const note = score.is_overridden ? ` ${t('Your course has another grade for you, which stays.')}` : '';
      shown.textContent = t('Watched: {0}%', score.percent) + note;
      return true;
    } catch (failure) {
      const { status, message } = failure as Refusal;
      shown.textContent = status === 401 ? message : t('Your progress has not been saved yet.');
      return status === 401;
    }
  }

  followPlayback(root, async report => report.played.length === 0 || send(report));
  for (const delay of lookedWithinMs) setTimeout(() => send(), delay);
  void send();
}
