// Takes a page inside a learning platform through its step: login, launch or content.
import { t } from '../texts.js';
import { call, complain, expired } from './api.ts';
import { enter, passedSession, root, say } from './content.ts';
import './forms.ts';
import { put, stateOf, take } from './storage.ts';

async function logIn(): Promise<void> {
  const again = root.querySelector('form') as HTMLFormElement;
  const state = stateOf(root.dataset);
  if (await put({ ...root.dataset, state }, root.dataset.verifier ?? '')) {
    const request = new URL(root.dataset.platform ?? '');
    request.searchParams.set('state', state);
    for (const [name, value] of new FormData(again)) if (name.endsWith('_hint')) request.searchParams.set(name, `${value}`);
    return location.replace(request);
  }
  if (self === top) throw new Error(t('Allow this site to store data in your browser, then try again.'));
  say(t('Your browser does not let this open inside the course.'));
  again.hidden = false;
}

async function launch(): Promise<void> {
  const verifier = await take(root.dataset);
  if (!verifier) throw new Error(expired());
  const { session } = await call<{ session: string }>('POST', 'auth/lti/launch', {
    id_token: root.dataset.idToken,
    nonce_verifier: verifier,
  });
  await enter(session, '');
}

const steps: Record<string, () => Promise<void>> = { login: logIn, launch, content: () => enter(passedSession(), location.search) };

steps[root.dataset.lti ?? '']?.().catch(failure => {
  say('');
  complain(root.querySelector('.panel'), failure);
});
