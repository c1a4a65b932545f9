import { t } from './texts.js';

const tokenName = '__RequestVerificationToken';

async function send(action, form) {
  try {
    const body = [...form.values()].some(value => value instanceof File) ? form : new URLSearchParams(form);
    const response = await fetch(action, { method: 'POST', body, headers: { Accept: 'application/json' } });
    const text = await response.text();
    return { response, answer: text.startsWith('{') ? JSON.parse(text) : undefined };
  } catch {
    throw Object.assign(new Error(t('The server is not reachable. Nothing was lost; try again.')), { isPassing: true });
  }
}

/** Posts a form. Returns what the server answers, or throws an Error with its words, and isPassing if it can succeed a little later. */
export async function post(action, form) {
  let { response, answer } = await send(action, form);
  // Form tokens belong to a session, and the visitor has signed in or out in another tab. What was typed here stays.
  if (response.status === 400 && (!answer || answer.isStale)) {
    form.set(tokenName, await freshToken());
    ({ response, answer } = await send(action, form));
  }
  if (response.ok && answer) return answer;
  const { status } = response;
  const words = status === 401 ? t('You were signed out. Sign in again in another tab, then try again.') : t('The server answered {0}. Try again.', status);
  throw Object.assign(new Error(answer?.message ?? answer?.detail ?? words), { isPassing: status > 501 && status < 505, status, conflicts: answer?.conflicts });
}

async function freshToken() {
  const response = await fetch(location.href, { headers: { Accept: 'text/html' } });
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  const token = page.querySelector(`[name=${tokenName}]`)?.value ?? '';
  document.querySelectorAll(`[name=${tokenName}]`).forEach(input => (input.value = token));
  return token;
}
