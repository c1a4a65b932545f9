// Keeps a page current. The account's events say when something has changed, and a video's own status stream says how it gets on.
import { refresh } from './parts.js';
import './tabs.js';
import { announce } from './toast.js';

export { refresh };

const endStates = ['READY', 'FAILED', 'DELETED'];
const watched = new Map();

/** Follows every video on the page that is being processed. */
export function watchVideos() {
  const ids = new Set([...document.querySelectorAll('[data-video]')].map(element => element.dataset.video).filter(Boolean));
  for (const [id, stop] of watched) {
    if (!ids.has(id)) {
      stop();
      watched.delete(id);
    }
  }
  for (const id of ids) {
    const { token } = document.querySelector(`[data-video="${id}"]`).dataset;
    if (!watched.has(id)) watched.set(id, follow(id, status => show(id, status), token));
  }
}

function show(id, { state, progress, playable }) {
  for (const element of progress === undefined ? [] : document.querySelectorAll(`[data-video="${id}"]`)) {
    const bar = element.querySelector('progress');
    if (bar && watched.size === 1) tell(bar, progress);
    else if (bar) bar.value = progress;
  }
  // A page that waits for the player gets it long before the video is ready.
  if ((playable && isAwaited(id)) || endStates.includes(state)) refresh();
}

const isAwaited = id => document.querySelector(`[data-refresh][data-video="${id}"] .waiting`) !== null;

/** Shows progress, and says each quarter of it. */
export function tell(bar, progress) {
  const quarter = Math.floor(progress * 4);
  if (quarter > Math.floor(bar.value * 4)) announce(`${bar.ariaLabel ?? ''} ${quarter * 25}%`);
  bar.value = progress;
}

/**
 * Calls back with each status of a video, at first the current one, until it ends or the returned function is called. Comes back by itself
 * after a lost connection. The stream has the states; how far processing is has to be asked.
 * @param token For a private video: a playback token, or the upload token that made it.
 */
export function follow(id, onStatus, token = undefined) {
  const query = token ? `?token=${token}` : '';
  let socket, timer, isOver = false, wait = 500, quickAsks = 40;
  const ask = async () => {
    if (isOver) return;
    if (!document.hidden) {
      const response = await fetch(`/video/${id}/status${query}`).catch(() => undefined);
      if (response?.ok && !isOver) {
        const status = await response.json();
        if (status.state === 'PROCESSING') onStatus(status);
      }
    }
    // The player usually comes within seconds. A page with many videos asks less often for each.
    timer = setTimeout(ask, isAwaited(id) && quickAsks-- > 0 ? 250 : Math.max(1000, watched.size * 250));
  };
  const connect = () => {
    socket = new WebSocket(`${location.origin.replace('http', 'ws')}/video/${id}/status/stream${query}`);
    socket.onmessage = ({ data }) => {
      const status = JSON.parse(data);
      wait = 500;
      isOver ||= endStates.includes(status.state);
      clearTimeout(timer);
      if (status.state === 'PROCESSING') ask();
      onStatus(status);
    };
    socket.onclose = () => {
      if (!isOver) setTimeout(connect, (wait = Math.min(wait * 2, 10000)));
    };
  };
  connect();
  return () => {
    isOver = true;
    clearTimeout(timer);
    socket.close();
  };
}

/** Fetches changed parts again after an event of the account, and measured values every data-every seconds while the page is in front. */
export function watchParts() {
  if (!document.querySelector('[data-refresh]:not([data-still])')) return; // what changes only by the visitor's own forms
  const isSignedIn = document.querySelector('header [href="/account"]');
  let events, timer, soon, again;
  const schedule = () => {
    clearTimeout(timer);
    const every = Math.min(...[...document.querySelectorAll('[data-every]')].map(element => +element.dataset.every), Infinity);
    if (every < Infinity && !document.hidden) timer = setTimeout(() => refresh().then(schedule), every * 1000);
  };
  // Events that come close together share a refresh. One that fails is repeated, because its event does not come again.
  const refreshIn = wait =>
    (soon ??= setTimeout(async () => {
      soon = undefined;
      if (!(await refresh()) && wait < 5000) refreshIn(wait * 2);
    }, wait));
  const start = () => {
    events?.close();
    clearTimeout(again);
    schedule();
    if (document.hidden || !isSignedIn) return;
    events = new EventSource('/web/events');
    for (const kind of ['video', 'job', 'stream', 'resync']) events.addEventListener(kind, () => refreshIn(150));
    events.onerror = () => events.readyState === EventSource.CLOSED && (again = setTimeout(start, 3000));
  };
  const catchUp = () => {
    start();
    if (!document.hidden) refresh();
  };
  document.addEventListener('visibilitychange', catchUp);
  addEventListener('online', catchUp);
  start();
  addEventListener('refreshed', () => {
    watchVideos();
    schedule();
  });
}
