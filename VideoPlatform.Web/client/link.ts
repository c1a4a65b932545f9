// Takes a link's token from the fragment into the page's forms, once the server has confirmed that it is still valid.
import { post } from './post.js';

const all = (selector: string) => document.querySelectorAll<HTMLElement>(`[data-link] ${selector}`);

function show(selector: string, isShown: boolean) {
  for (const element of all(selector)) element.hidden = !isShown;
}

function fill(name: string, value: string) {
  for (const input of all(`input[name=${name}]`)) (input as HTMLInputElement).value = value;
}

async function check(token: string) {
  fill('token', token);
  show(':is(form, [data-link-sign-in])', false);
  show('[data-link-checking]', true);
  try {
    const action = document.querySelector<HTMLElement>('[data-link]')?.dataset.link || '/web/links/check';
    const { email, message, closed, takesName, needsCode } = await post(action, new FormData(all('form')[0] as HTMLFormElement));
    fill('username', email);
    show('[data-link-code]', false);
    show(':is(form, [data-link-sign-in], [data-link-email])', true);
    for (const element of all('[data-link-message]')) element.textContent = message;
    show('[data-link-join]', !closed);
    show('[data-link-closed]', closed);
    show('[data-link-name]', takesName);
    show('[data-link-factor]', needsCode);
    if (closed) all('[data-link-sign-in]')[0]?.setAttribute('open', '');
    all(`form:not([hidden]) ${takesName && !closed ? '[name=name]' : '[type=password]'}`)[0]?.focus();
  } catch (failure) {
    show('[data-link-failed]', true);
    all('[data-link-failed] [role=alert]')[0].textContent = (failure as Error).message;
  } finally {
    show('[data-link-checking]', false);
  }
}

addEventListener('hashchange', () => location.hash !== '#content' && location.reload());
if (location.hash) void check(location.hash.slice(1));
