// The forms inside a learning platform: choosing, uploading, deciding about courses, and registering.
import { t } from '../texts.js';
import { call, complain, Refusal } from './api.ts';
import { addressOf, root, say, show } from './content.ts';
import { onRecorded, openRecorder } from './recorder.ts';

const isGraded = () => root.querySelector<HTMLInputElement>('[name=graded]')?.checked === true;

/** The platform expects the response in its frame, also if the choice was made in a new window. */
function platformFrame(): Window {
  try {
    return opener?.location.pathname === '/lti/login' ? opener : window;
  } catch {
    return window; // the platform has opened this window itself
  }
}

async function link(kind?: string, id?: string): Promise<void> {
  const choice = { kind, id, is_graded: kind !== 'channel' && isGraded() };
  const response = await call<{ return_url: string; jwt: string }>('POST', 'lti/session/links', choice);
  const frame = platformFrame();
  const form = Object.assign(frame.document.createElement('form'), { method: 'post', action: response.return_url });
  form.append(Object.assign(frame.document.createElement('input'), { type: 'hidden', name: 'JWT', value: response.jwt }));
  frame.document.body.append(form);
  if (frame !== window) frame.addEventListener('pagehide', () => close());
  form.submit();
}

async function upload(form: HTMLFormElement, data: FormData): Promise<void> {
  const file = data.get('file') as File;
  const bar = Object.assign(form.querySelector('progress') as HTMLProgressElement, { hidden: false, max: file.size || 1 });
  const send = async () => {
    const { transfer } = await import('../transfer.js');
    const { token } = await call<{ token: string }>('POST', 'lti/session/upload-token');
    return new Promise<string>((done, fail) => {
      const sent = (bytes: number) => {
        bar.value = bytes;
        say(t('Keep this open until the upload has finished.'));
      };
      const waiting = () => say(t('The server is not responding. Trying again…'));
      transfer(file, { token }, { kept: () => {}, sent, waiting, done, failed: (reason: string) => fail(new Error(reason)) });
    });
  };
  try {
    await link('video', await send());
  } finally {
    bar.hidden = true;
    say('');
  }
}

/** Shows the page again with what was typed and ticked, and puts the focus back. */
async function showAgain(focus: string): Promise<void> {
  const query = new URLSearchParams(location.search);
  query.set('q', root.querySelector<HTMLInputElement>('[name=q]')?.value.replace(/\s/g, ' ') ?? '');
  if (root.querySelector('[name=graded]')) query.set('graded', `${isGraded()}`);
  history.replaceState(history.state, '', `?${query}`);
  await show();
  root.querySelector<HTMLElement>(focus)?.focus();
}

async function decide(method: string, use?: string): Promise<void> {
  await call(method, `lti/session/uses/${use}/grant`);
  await showAgain(`[data-use="${use}"] button`);
}

async function allowCourse(course: string | undefined, uses: unknown): Promise<void> {
  await call('POST', `lti/session/courses/${course}/grants`, { use_ids: `${uses}`.split(',') });
  history.replaceState(history.state, '', addressOf(''));
  await show();
}

async function connect(code: unknown): Promise<void> {
  await call('POST', 'lti/session/account', { code }).catch(failure => {
    throw failure instanceof Refusal && failure.status === 400 ? new Error(t('The code is wrong, was used or has expired.')) : failure;
  });
  await showAgain('[name=q]');
}

async function sendCode(code: unknown): Promise<void> {
  await call('POST', 'lti/session/code', { code });
  await showAgain('[name=q]');
}

async function register(form: HTMLFormElement): Promise<void> {
  await call('POST', 'auth/lti/register', Object.fromEntries(new URLSearchParams(location.search)));
  form.remove();
  say(t('Connected. Now activate the tool in your learning platform.'));
  (opener ?? parent).postMessage({ subject: 'org.imsglobal.lti.close' }, '*');
}

const actions: Record<string, (form: HTMLFormElement, data: FormData) => Promise<void>> = {
  link: form => link(form.dataset.kind, form.dataset.id),
  allow: form => decide('PUT', form.dataset.use),
  end: form => decide('DELETE', form.dataset.use),
  import: (form, data) => allowCourse(form.dataset.course, data.get('uses')),
  connect: (_, data) => connect(data.get('code')),
  code: (_, data) => sendCode(data.get('code')),
  search: () => showAgain('[name=q]'),
  record: openRecorder,
  upload,
  register,
};

onRecorded(video => link('video', video).catch(failure => complain(root.querySelector('[data-lti-form=record]'), failure)));

root.addEventListener('submit', async event => {
  const form = event.target as HTMLFormElement;
  const action = actions[form.dataset.ltiForm ?? ''];
  if (!action) return;
  event.preventDefault();
  if (root.querySelector('form[aria-busy]')) return; // another form would replace a running upload
  form.ariaBusy = 'true';
  root.querySelector('.problem')?.remove();
  await action(form, new FormData(form)).catch(failure => complain(form.closest('.panel'), failure));
  form.ariaBusy = null;
});
