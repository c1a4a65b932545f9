// Reports what a signed-in viewer plays: to the viewer's own progress, and apart from that to a course that asks for completion.
import { followPlayback } from './player/played.ts';
import { keepLonger } from './positions.ts';
import { t } from './texts.js';

const page = document.querySelector('[data-reports]') as HTMLElement;
const { reports: videoId, list, completion } = page.dataset;

// This page's token is not renewed: after a sign-in in another tab, the report would go to another person's progress.
const token = document.querySelector<HTMLInputElement>('[name=__RequestVerificationToken]')?.value ?? '';

/** Returns whether the report is done with. `isShown` is whether it decides about the lesson's tick. */
async function send(path: string, report: object, isShown: boolean): Promise<boolean> {
  const headers = { Accept: 'application/json', 'Content-Type': 'application/json', 'X-CSRF-Token': token };
  const response = await fetch(path, { method: 'POST', headers, body: JSON.stringify(report), keepalive: true }).catch(() => undefined);
  const isPassing = !response || response.status === 429 || response.status >= 500;
  if ('position' in report) {
    page.toggleAttribute('data-reports-position', response?.ok === true);
    if (!response?.ok) keepLonger(videoId);
  }
  if (isShown) {
    const failure = isPassing ? t('Your progress has not been saved yet.') : t('Your progress is no longer saved. Reload the page.');
    page.textContent = response?.ok ? '' : failure;
    const answer = response?.ok ? await response.json().catch(() => undefined) : undefined;
    if (answer?.isFinished) document.querySelector(`[data-entry="${videoId}"] .finished`)?.removeAttribute('hidden');
  }
  return !isPassing;
}

if (page.dataset.reportsPosition !== undefined) {
  followPlayback(document, report => send(`/web/progress/${videoId}`, { ...report, playlist_id: list }, !completion));
}
if (completion) {
  const path = `/web/playlists/${list}/completion/${videoId}`;
  followPlayback(
    document,
    async ({ played, duration, age }) => played.length === 0 || send(path, { request_id: completion, played, duration, age }, true),
  );
}
