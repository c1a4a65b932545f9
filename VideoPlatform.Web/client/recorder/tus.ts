// The two ways in which a recording reaches tus. Neither stores a credential with it, so only its account's login can send it.
import { pageAt } from '../page.js';

export type Tus = {
  account: string;
  /** A launch from a learning platform reaches only the recordings that were made in one. */
  isLaunch: boolean;
  request(method: string, upload: string | undefined, headers: Record<string, string>, body?: BodyInit): Promise<Response>;
};

const timeoutMs = 45_000;
const formToken = '[name=__RequestVerificationToken]';

function send(address: string, upload: string | undefined, request: RequestInit, headers: Record<string, string>): Promise<Response> {
  return fetch(upload ? `${address}/${upload}` : address, {
    ...request,
    headers: { ...headers, 'Tus-Resumable': '1.0.0', Accept: 'application/json' },
    cache: 'no-store',
    signal: AbortSignal.timeout(timeoutMs),
  });
}

/** Through the web client, with the session's cookie. The answer is 401 while another account is signed in. */
export function tusOfSession(account: string): Tus {
  let token = document.querySelector<HTMLInputElement>(formToken)?.value ?? '';
  return {
    account,
    isLaunch: false,
    async request(method, upload, headers, body) {
      const attempt = () => send('/web/recordings', upload, { method, body }, { ...headers, 'X-Account': account, 'X-CSRF-Token': token });
      const response = await attempt();
      if (response.status !== 400) return response;
      token = (await pageAt('/record'))?.querySelector<HTMLInputElement>(formToken)?.value ?? token; // it ends with its session
      return await attempt();
    },
  };
}

/** With the session of a launch from a learning platform. */
export const tusOfLaunch = (account: string, session: string): Tus => ({
  account,
  isLaunch: true,
  request: (method, upload, headers, body) =>
    send('/api/v1/lti/session/recordings', upload, { method, body, credentials: 'omit' }, { ...headers, 'X-Lti-Session': session }),
});

export function encodeMetadata(metadata: Record<string, string>): string {
  const base64 = (text: string) => btoa(String.fromCharCode(...new TextEncoder().encode(text)));
  return Object.entries(metadata)
    .map(([key, value]) => `${key} ${base64(value)}`.trim())
    .join(',');
}
