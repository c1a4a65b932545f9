// A video's Edit tab: takes times from the player, and sends a poster or a new file. The tab can open after this script has run.
import './described-upload.ts';
import { refresh } from './parts.js';
import { t } from './texts.js';
import { timeOf } from './time.ts';
import { toast } from './toast.js';
import './trim/editor.ts';

const maxImageBytes = 10 * 1024 * 1024;

async function sendPoster(form: HTMLFormElement, image: File): Promise<void> {
  if (image.size > maxImageBytes) throw new Error(t('The image is larger than 10 MB.'));
  toast(t('The image is being sent.'));
  const headers = { Accept: 'application/json', 'X-CSRF-Token': `${new FormData(form).get('__RequestVerificationToken')}` };
  const response = await fetch(form.action, { method: 'POST', body: image, headers }).catch(() => {
    throw new Error(t('The server is not reachable. Nothing was lost; try again.'));
  });
  const { message } = await response.json().catch(() => ({}));
  if (!response.ok) throw new Error(message ?? t('The server answered {0}. Try again.', response.status));
  toast(message);
  await refresh();
}

document.addEventListener('click', ({ target }) => {
  const button = (target as Element).closest<HTMLElement>('[data-editing] [data-position]');
  const field = button?.parentElement?.querySelector('input');
  const position = document.querySelector<HTMLVideoElement>('hls-video')?.currentTime ?? 0;
  if (!button || !field) return;
  field.value = timeOf(position);
  for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
});

document.addEventListener('change', async ({ target }) => {
  const input = target as HTMLInputElement;
  const [form, file] = [input.form, input.files?.[0]];
  if (!file || !form?.closest('[data-editing]')) return;
  input.value = ''; // so that the same file can be chosen again
  try {
    if (form.matches('[data-poster]')) await sendPoster(form, file);
    else await (await import('./replacement.ts')).replace(form, file);
  } catch (failure) {
    toast((failure as Error).message, true);
  }
});
