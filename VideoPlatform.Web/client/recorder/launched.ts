// The recorder in the window that a learning platform's picker has opened. lti/recorder.ts is the picker's side.
import { t } from '../texts.js';
import { button, sendLeftovers } from './leftovers.ts';
import type { Place } from './panel.ts';
import { tusOfLaunch } from './tus.ts';

type Launch = { session: string; account: string };

/** The session stays in this window's history entry, as it does in the picker's. */
function launchOf(): Launch | undefined {
  try {
    const account = opener.document.querySelector('[data-lti-form=record]').dataset.account;
    history.replaceState({ session: opener.history.state.session, account }, '');
  } catch {
    // The picker was closed, or shows something else by now.
  }
  return history.state?.session ? history.state : undefined;
}

function link(video: string | undefined): void {
  opener?.postMessage({ subject: 'recording.link', video }, location.origin);
  // The picker closes this window.
  setTimeout(() => document.querySelector('[data-lacks=picker]')?.removeAttribute('hidden'), 3000);
}

export function placeInLaunch(root: HTMLElement): Place | undefined {
  const launch = launchOf();
  if (!launch) return;
  const tus = tusOfLaunch(launch.account, launch.session);
  void sendLeftovers(tus, ({ video }) => button(t('Add to this course'), () => link(video)));
  return {
    tus,
    signIn: t('This page has expired. When you have stopped, close it and open the recorder again from your course.'),
    saved(video, ending) {
      const saved = document.querySelector('[data-saved]') as HTMLElement;
      [root.hidden, saved.hidden] = [true, false];
      saved.querySelector(`[data-ending=${ending}]`)?.removeAttribute('hidden');
      saved.querySelector('[data-edit]')?.setAttribute('href', `/record?video=${video}`);
      const add = saved.querySelector('button') as HTMLButtonElement;
      add.onclick = () => link(video);
      (saved.querySelector('[data-again]') as HTMLElement).onclick = () => location.reload();
      add.focus();
    },
  };
}
