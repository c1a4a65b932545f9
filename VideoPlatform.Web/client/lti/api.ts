// Calls the API from inside a learning platform: with the launch's session in a header, and without cookies.
import { pageHeaders } from '../page.js';
import { t } from '../texts.js';

export const sessionHeader = 'X-Lti-Session';

export class Refusal extends Error {
  /** @param detail The API's reason, in English, for an administrator. */
  constructor(
    message: string,
    readonly detail = '',
    readonly status = 0,
  ) {
    super(message);
  }
}

export const expired = () => t('This page has expired. Open it again from your course.');

export async function call<T>(method: string, path: string, body: object = {}): Promise<T> {
  const response = await fetch(`/api/v1/${path}`, {
    method,
    headers: { 'Content-Type': 'application/json', [sessionHeader]: pageHeaders.get(sessionHeader) ?? '' },
    body: JSON.stringify(body),
    credentials: 'omit',
    keepalive: true,
  }).catch(() => undefined);
  if (!response) throw new Refusal(t('The server is not reachable. Nothing was lost; try again.'));
  const answer = await response.json().catch(() => ({}));
  if (response.ok) return answer;
  if (answer.type?.endsWith(':wrong-code')) throw new Refusal(t('The code is wrong or was already used.'));
  if (response.status === 401) throw new Refusal(expired(), '', 401);
  throw new Refusal(
    t('That did not work. Try again, or show this to your administrator:'),
    answer.detail ?? `${response.status}`,
    response.status,
  );
}

/** Shows a failure at the end of a panel. */
export function complain(panel: Element | null, failure: unknown): void {
  const box = Object.assign(document.createElement('p'), { className: 'problem', role: 'alert' });
  panel?.append(box);
  box.append((failure as Error).message);
  if (failure instanceof Refusal) box.append(Object.assign(document.createElement('span'), { lang: 'en', textContent: failure.detail }));
  box.scrollIntoView({ block: 'nearest' });
}
