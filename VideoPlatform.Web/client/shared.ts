// Opens a share link. Its secret stays in the fragment and in a header, so it reaches no log and no Referer, and needs no cookie.
import { keep, keptAt } from './kept.js';
import { watchVideos } from './live.js';
import { pageAt, pageHeaders } from './page.js';
import { preparePlaylists } from './playlist.ts';
import { t } from './texts.js';
import { readable } from './times.js';

const root = document.querySelector('[data-shared]') as HTMLElement;
const [given = 'missing', secret = given] = location.hash.match(/([0-9a-f]{32})(?:\.[0-9a-f]{32})?/) ?? [];
const storageKey = `share:${secret}`;

/** The secret, followed by the proof of the password once it was entered. */
let credential: string = given === secret ? (keptAt(storageKey) ?? secret) : given;

async function open(retryMilliseconds = 1000): Promise<void> {
  pageHeaders.set('X-Share-Link', credential);
  const page = await pageAt(location.href).catch(() => undefined);
  const content = page?.querySelector<HTMLElement>('[data-shared]');
  if (!page || !content) {
    say(t('The server is not responding. Trying again…'));
    setTimeout(() => open(Math.min(retryMilliseconds * 2, 15_000)), retryMilliseconds * (1 + Math.random()));
    return;
  }
  document.title = page.title;
  for (const unused of content.querySelectorAll('noscript')) unused.remove();
  root.replaceChildren(...content.childNodes);
  for (const link of ownLinks()) link.hash = secret;
  if (content.dataset.search) searchHere(content.dataset.search);
  readable(root);
  preparePlaylists();
  watchVideos();
  if (self === top) root.querySelector<HTMLElement>('[data-unlock] input')?.focus();
  const player = root.querySelector<HTMLScriptElement>('script[src]');
  if (player) await import(player.src);
  if (root.querySelector('[data-live-status]')) await import('./audience.ts');
}

const ownLinks = () =>
  [...root.querySelectorAll('a')].filter(link => link.origin === location.origin && link.pathname === location.pathname);

/** Points the site's search box, like the course's own, at the course. A form keeps the fragment of its action. */
function searchHere(label: string): void {
  for (const field of document.querySelectorAll<HTMLInputElement>('form[role=search] [name=q]')) {
    field.form?.setAttribute('action', `${location.pathname}#${keptAt(storageKey) === credential ? secret : credential}`);
    Object.assign(field, { placeholder: label, ariaLabel: label, maxLength: 200 });
  }
}

function say(text: string): void {
  const box = root.querySelector('[role=alert], [role=status]') as HTMLElement;
  box.hidden = false;
  box.textContent = text;
}

async function unlock(field: HTMLInputElement): Promise<void> {
  const response = await fetch('/api/v1/auth/share-link', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ secret, password: field.value }),
  });
  if (response.ok) {
    ({ credential } = await response.json());
    keep(storageKey, credential);
  }
  if (response.ok || response.status === 404) return open();
  field.select();
  if (response.status === 401) say(t('That password is wrong.'));
  else if (response.status === 429) say(t('Too many attempts. Wait a moment, then try again.'));
  else say(t('The server answered {0}. Try again.', response.status));
}

root.addEventListener('submit', async event => {
  const form = event.target as HTMLFormElement;
  if (!form.matches('[data-unlock]')) return;
  event.preventDefault();
  if (form.ariaBusy) return;
  form.ariaBusy = 'true';
  await unlock(form.elements[0] as HTMLInputElement).catch(() => say(t('The server is not reachable. Nothing was lost; try again.')));
  form.ariaBusy = null;
});

// A frame on another site can be denied all storage. The next page then gets the proof in its fragment, and removes it from there.
root.addEventListener('click', event => {
  const link = ownLinks().find(link => link.contains(event.target as Node));
  if (!link || link.dataset.seek || credential === secret || keptAt(storageKey) === credential) return;
  event.preventDefault();
  location.assign(`${link.search || link.pathname}#${credential}`);
});

// The skip link would replace the fragment.
document.querySelector('.skip')?.addEventListener('click', event => {
  event.preventDefault();
  document.getElementById('content')?.focus();
});
addEventListener('hashchange', () => location.reload());
if (given !== secret) history.replaceState(null, '', `#${secret}`);
void open();
