// Sends a video's new file. The browser remembers the upload, so that the same file continues it after the page was closed.
import { ask } from './ask.js';
import { closeDialogOf } from './dialogs.ts';
import { keep, keptAt } from './kept.js';
import { refresh } from './parts.js';
import { post } from './post.js';
import { t } from './texts.js';
import { toast } from './toast.js';
import { discard, transfer } from './transfer.js';

let sending: { share: number; cancel: () => void } | undefined;
let problem = '';

/** Also runs after each refresh, which resets the section to what the server has rendered. */
function show(): void {
  const part = <T extends HTMLElement>(selector: string) => document.querySelector(`[data-replace] ${selector}`) as T;
  if (!part('.line')) return;
  part('.line').hidden = !sending;
  part<HTMLProgressElement>('progress').value = sending?.share ?? 0;
  part('.number').textContent = `${Math.floor(100 * (sending?.share ?? 0))}%`;
  part('.problem').hidden = !problem;
  part('.problem').textContent = problem;
}

export async function replace(form: HTMLFormElement, file: File): Promise<void> {
  if (file.size === 0) throw new Error(t('The file is empty.'));
  if (!(await ask(t('Replace the video with {0}?', file.name), t('Replace')))) return;
  sending?.cancel();
  const key = `replace:${form.getAttribute('action')}`;
  const identity = [file.name, file.size, file.lastModified, new FormData(form).has('remove_older')].join();
  let kept = keptAt(key);
  if (kept?.identity !== identity || !(Date.parse(kept.until) > Date.now())) {
    if (kept) discard(kept);
    const fields = new FormData(form);
    fields.set('size', `${file.size}`);
    kept = { identity, token: (await post(form.action, fields)).token };
  }

  closeDialogOf(form);
  const report = (message = '') => {
    problem = message;
    show();
  };
  const end = (message?: string) => {
    sending = undefined;
    keep(key, undefined);
    report(message);
  };
  const cancel = (message?: string) => {
    pause();
    discard(kept);
    end(message);
  };
  const pause = transfer(file, kept, {
    kept: () => keep(key, kept),
    sent: (bytes: number) => {
      if (sending) sending.share = bytes / file.size;
      report();
    },
    waiting: () => report(t('The upload is interrupted. It continues as soon as it can.')),
    failed: cancel,
    done: () => {
      end();
      toast(t('The new version is being made.'));
      void refresh();
    },
  });
  sending = { share: 0, cancel };
  report();
}

addEventListener('refreshed', show);
addEventListener('beforeunload', event => sending && event.preventDefault());
document.addEventListener('click', ({ target }) => (target as Element).closest('[data-replace] [data-stop]') && sending?.cancel());
