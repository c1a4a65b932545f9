// Opens the recorder in a window of its own, because a learning platform's frame gets neither the screen nor the camera.
import { t } from '../texts.js';

export async function openRecorder(form: HTMLFormElement): Promise<void> {
  const query = new URLSearchParams({ lang: document.documentElement.lang });
  if ('connected' in form.dataset) query.set('connected', '1');
  const recorder = open(`/lti/record?${query}`, '_blank', 'width=1100,height=760');
  if (!recorder) throw new Error(t('The browser has blocked the new window. Allow pop-ups for this site, then try again.'));
}

/** Calls back with the video that the recorder's window wants to have linked, and closes that window. */
export function onRecorded(link: (video: string) => void): void {
  addEventListener('message', ({ origin, source, data }) => {
    if (origin !== location.origin || data?.subject !== 'recording.link') return;
    (source as Window).close();
    link(`${data.video}`);
  });
}
