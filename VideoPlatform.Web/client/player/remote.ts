// Lets the page around an embed control it, by the player.js protocol: JSON text through postMessage.
import { canSeek } from './webkit.ts';

const header = { context: 'player.js', version: '0.0.11' };
const events = ['ready', 'play', 'pause', 'ended', 'timeupdate', 'progress', 'seeked', 'error'];

interface Remote {
  video: HTMLVideoElement;
  play(): void;
}

/** Set only while the frame can play its video. Until then the page learns nothing, not even that there is one. */
let remote: Remote | undefined;

/** The ids under which the page has asked for each event. */
const listeners = new Map(events.map(event => [event, new Set<unknown>()]));

/** A playlist's later videos are new documents, which the page does not notice. It still gets their events, without its ids. */
const isLater = new URLSearchParams(location.search).has('v');

/** A getter's result is its reply. */
const methods: Record<string, (remote: Remote, value: unknown) => unknown> = {
  play: ({ play }) => play(),
  pause: ({ video }) => video.pause(),
  getPaused: ({ video }) => video.paused,
  mute: ({ video }) => Object.assign(video, { muted: true }),
  unmute: ({ video }) => Object.assign(video, { muted: false }),
  getMuted: ({ video }) => video.muted,
  setVolume: ({ video }, value) => isNumber(value) && Object.assign(video, { volume: Math.min(1, Math.max(0, Number(value) / 100)) }),
  getVolume: ({ video }) => Math.round(video.volume * 100),
  getDuration: ({ video }) => video.duration,
  setCurrentTime: ({ video }, value) => isNumber(value) && Object.assign(video, { currentTime: Math.max(0, Number(value)) }),
  getCurrentTime: ({ video }) => video.currentTime,
  setLoop: ({ video }, value) => Object.assign(video, { loop: Boolean(value) }),
  getLoop: ({ video }) => video.loop,
};

const isNumber = (value: unknown) => Number.isFinite(Number.parseFloat(`${value}`)) && Number.isFinite(Number(value));

const readiness = () => ({ src: location.href, events, methods: [...Object.keys(methods), 'addEventListener', 'removeEventListener'] });

// Any site that may frame the embed may control it, so there is no origin to name.
const send = (event: string, value?: unknown, listener?: unknown) =>
  parent.postMessage(JSON.stringify({ ...header, event, value, listener }), '*');

function emit(event: string, value?: unknown): void {
  const ids = [...(listeners.get(event) ?? [])];
  for (const id of remote && !ids.length && isLater ? [undefined] : ids) send(event, value, id);
}

function receive({ source, data }: MessageEvent): void {
  const { context, method, value, listener } = parse(data);
  if (source !== parent || context !== header.context || typeof method !== 'string') return;
  const ids = listeners.get(`${value}`);
  if (method === 'addEventListener') {
    if (value !== 'ready') ids?.add(listener);
    else if (remote) send('ready', readiness(), listener);
  } else if (method === 'removeEventListener') {
    if (listener === undefined) ids?.clear();
    else ids?.delete(listener);
  } else if (remote && !Object.hasOwn(methods, method)) {
    emit('error', { code: 2, msg: 'The player does not have this method.' });
  } else if (remote) {
    const result = methods[method](remote, value);
    if (method.startsWith('get')) send(method, result, listener);
  }
}

function parse(data: unknown): Record<string, unknown> {
  try {
    return (typeof data === 'string' ? JSON.parse(data) : data) ?? {};
  } catch {
    return {}; // a message for another script
  }
}

/** Connects a player. A live page calls it again for each new one. */
export function remoteControl(player: HTMLElement, video: HTMLVideoElement, play: () => void): void {
  if (self === top || !location.pathname.startsWith('/embed/')) return;
  addEventListener('message', receive);
  video.addEventListener(canSeek, () => {
    if (remote?.video === video) return;
    remote = { video, play };
    send('ready', readiness());
  });
  player.addEventListener('failure', () => {
    if (remote) emit('error', { code: 1, msg: 'The video cannot be played.' });
    remote = undefined;
  });

  const times = () => ({ seconds: video.currentTime, duration: video.duration });
  const buffered = () => ({ ...times(), seconds: video.buffered.length ? video.buffered.end(video.buffered.length - 1) : 0 });
  const values = { play: undefined, pause: undefined, ended: undefined, timeupdate: times, seeked: times, progress: buffered };
  for (const [event, value] of Object.entries(values)) video.addEventListener(event, () => remote && emit(event, value?.()));
}
