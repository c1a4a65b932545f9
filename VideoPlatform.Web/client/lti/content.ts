// Shows what a launch opens. Its session stays in the window's history entry and in a header, so a copied address opens nothing.
import { watchVideos } from '../live.js';
import { pageAt, pageHeaders } from '../page.js';
import { preparePlaylists } from '../playlist.ts';
import { t } from '../texts.js';
import { readable } from '../times.js';
import { sessionHeader } from './api.ts';
import { askForHeight, fitFrame } from './frame.ts';
import { reportProgress } from './progress.ts';

const path = '/lti/embed';

export const root = document.querySelector('[data-lti]') as HTMLElement;

export function say(text: string): void {
  const status = root.querySelector('[role=status]');
  if (status) status.textContent = text;
}

export const passedSession = (): string => history.state?.session ?? '';

/** Keeps the language, which only the launch names. */
export function addressOf(query: string): string {
  const fields = new URLSearchParams(query);
  fields.set('lang', document.documentElement.lang);
  return `${path}?${fields}`;
}

export function enter(session: string, query: string): Promise<void> {
  history.replaceState({ session }, '', addressOf(query));
  fitFrame(root);
  pageHeaders.set(sessionHeader, session || 'missing');
  return show();
}

export async function show(retryMs = 1000): Promise<void> {
  const page = await pageAt(location.href).catch(() => undefined);
  const content = page?.querySelector('[data-lti]');
  if (!page || !content) {
    say(t('The server is not responding. Trying again…'));
    setTimeout(() => show(Math.min(retryMs * 2, 15_000)), retryMs * (1 + Math.random()));
    return;
  }
  document.title = page.title;
  for (const unused of content.querySelectorAll('noscript')) unused.remove();
  root.replaceChildren(...content.childNodes);
  readable(root);
  askForHeight(root);
  preparePlaylists();
  watchVideos();
  const progress = root.querySelector('[data-progress]');
  if (progress) reportProgress(root, progress);
  const player = root.querySelector<HTMLScriptElement>('script[src]');
  if (player) await import(player.src);
  if (root.querySelector('[data-live-status]')) await import('../audience.ts');
}

root.addEventListener('click', event => {
  const link = (event.target as Element).closest('a');
  if (link?.origin !== location.origin || link.pathname !== path) return;
  event.preventDefault();
  if (addressOf(link.search) !== path + location.search) history.pushState(history.state, '', addressOf(link.search));
  location.reload();
});

// Entries from pushState share a document, so going back loads nothing by itself.
addEventListener('popstate', () => {
  if (passedSession()) location.reload();
});
