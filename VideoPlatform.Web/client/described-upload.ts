// Sends an audio description as the body of a request. fetch reports no progress of an upload.
import { closeDialogOf } from './dialogs.ts';
import { refresh } from './parts.js';
import { t } from './texts.js';
import { toast } from './toast.js';

document.addEventListener('submit', async event => {
  const form = event.target as HTMLFormElement;
  if (!form.matches('[data-described-upload]')) return;
  event.preventDefault();
  const file = form.querySelector<HTMLInputElement>('[type=file]')?.files?.[0];
  const bar = form.querySelector('progress');
  if (!file || !bar?.hidden) return;

  const warn = (leaving: Event) => leaving.preventDefault();
  addEventListener('beforeunload', warn);
  form.querySelector('[role=alert]')?.remove();
  Object.assign(bar, { value: 0, hidden: false });
  try {
    const message = await send(form, file, bar);
    closeDialogOf(form);
    toast(message);
    form.reset();
    await refresh();
  } catch (failure) {
    const { message } = failure as Error;
    const box = Object.assign(document.createElement('p'), { className: 'problem', role: 'alert', textContent: message });
    if (form.isConnected && form.closest('dialog')?.open) form.append(box);
    else toast(message, true); // the dialog was closed meanwhile
  } finally {
    bar.hidden = true;
    removeEventListener('beforeunload', warn);
  }
});

function send(form: HTMLFormElement, file: File, bar: HTMLProgressElement): Promise<string> {
  if (file.size > Number(form.dataset.describedUpload)) {
    throw new Error(t('An audio description can have at most 1 GB. Use FLAC or MP3 instead of WAV.'));
  }

  const fields = new FormData(form);
  const language = `${fields.get(fields.get('language') === 'other' ? 'other_language' : 'language')}`;
  const request = new XMLHttpRequest();
  request.open('POST', `${form.action}?${new URLSearchParams({ language, filename: file.name })}`);
  request.responseType = 'json';
  request.setRequestHeader('Accept', 'application/json');
  request.setRequestHeader('X-CSRF-Token', `${fields.get('__RequestVerificationToken')}`);
  request.upload.onprogress = ({ loaded }) => {
    bar.value = loaded / (file.size || 1);
  };
  return new Promise((resolve, reject) => {
    request.onerror = () => reject(new Error(t('The server is not reachable. Nothing was lost; try again.')));
    request.onload = () => {
      const message = request.response?.message;
      if (request.status === 200 && message) resolve(message);
      else reject(new Error(message ?? t('The server answered {0}. Try again.', request.status)));
    };
    request.send(file);
  });
}
