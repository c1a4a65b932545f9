// Follows a stream or a channel on a viewer's page. The status is cheap to poll; the page is fetched again only when it has changed.
import type Hls from 'hls.js';
import { keep } from './kept.js';
import { refresh } from './parts.js';
import { ownKey } from './positions.ts';
import { t } from './texts.js';

interface Status {
  title: string;
  state: string;
  startTime?: string;
  viewers: number;
  streamId?: string;
  manifest?: string;
}

const pollEvery = 3000;
const viewer = `${Math.floor(Math.random() * Number.MAX_SAFE_INTEGER)}`;
const screen = document.querySelector('[data-live-status]') as HTMLElement;
let announced: string | undefined;
let wantsSound = false;

async function poll(): Promise<void> {
  const video = screen.querySelector<HTMLVideoElement & { api?: Hls }>('hls-video');
  const isPlaying = video?.paused === false && !video.ended;
  if (video?.played?.length) wantsSound = !video.muted;
  const address = new URL(screen.dataset.liveStatus ?? '', location.href);
  if (isPlaying) address.searchParams.set('viewer', viewer);
  const response = await fetch(address, { signal: AbortSignal.timeout(10_000) });
  if (response.status === 404 && !(await renewToken())) showUnavailable(video);
  if (!response.ok) return;

  const status: Status = await response.json();
  const count = screen.querySelector('[data-viewers]');
  if (count) count.textContent = t('{0} watching|{0} watching', status.viewers);
  const announcement = `${status.title} ${status.startTime}`;
  announced ??= announcement;
  const isSameStream = status.streamId === screen.dataset.stream;
  const isSameSource = status.manifest?.split('?')[0] === video?.closest<HTMLElement>('.screen')?.dataset.key;
  if (isSameStream && status.state === screen.dataset.state && announced === announcement && isSameSource) return;
  // A viewer who is behind sees the end.
  if (isSameStream && (status.state === 'recorded' || !isSameSource) && isPlaying && video.readyState > 2) return;
  if (isSameStream && video?.currentTime && !video.closest('[data-live]')) {
    keep(ownKey(`watch:${status.manifest?.split('/')[2]}`), { at: video.currentTime, on: Date.now() }); // the recording resumes there
  }
  if (await refresh()) announced = announcement;
  if (video?.isConnected) return;
  video?.api?.destroy();
  const next = screen.querySelector<HTMLVideoElement>('hls-video');
  if (next && wantsSound) Object.assign(next, { defaultMuted: false, muted: false });
}

/** The token of a share link or a grant lasts four hours. Fetching the page again gives a new one, unless access has ended. */
async function renewToken(): Promise<boolean> {
  const { liveStatus, state } = screen.dataset;
  if (!screen.hasAttribute('data-renews') || state === 'unavailable') return false;
  if (!screen.closest('[data-shared]') && (await fetch(location.href)).status === 404) return false;
  return !(await refresh()) || screen.dataset.liveStatus !== liveStatus;
}

/** It was deleted, taken down or made private. Polling continues, because a channel can become public again. */
function showUnavailable(video: { api?: Hls } | null): void {
  if (screen.dataset.state === 'unavailable') return;
  video?.api?.destroy();
  const notice = Object.assign(document.createElement('div'), { className: 'waiting', role: 'status' });
  notice.append(Object.assign(document.createElement('h2'), { textContent: t('This stream is unavailable') }));
  screen.replaceChildren(notice);
  screen.dataset.state = 'unavailable';
  Object.assign(screen, { source: undefined }); // or a refresh would skip a page that is the same as before
}

async function follow(): Promise<void> {
  await poll().catch(() => undefined);
  setTimeout(follow, pollEvery);
}

void follow();
