// Reports what is played, for the owner's viewing figures. A beacon has only what is new since the last one: no id, and no cookie.
import { isEarly } from './early.ts';

const everyMs = 15_000;
const maxMs = 120_000;
const maxRebuffers = 100;
const partCount = 100;
/** A shorter stop is not noticed. */
const minRebufferMs = 100;

type Hls = { on(event: string, listener: (event: string, data: { frag: { url: string } }) => void): void };

const bounded = (ms: number) => Math.min(maxMs, Math.round(ms));

export function beacon(player: HTMLElement, video: HTMLVideoElement): void {
  const isPreview = location.pathname.startsWith('/videos/');
  if (player.dataset.live !== undefined || isPreview) return;

  const reported = new Set<number>();
  let played: [number, number][] = [];
  let sums = { watchedMs: 0, rebuffers: 0, rebufferMs: 0 };
  let version: number | undefined;
  let hasStarted = false;
  let askedAt = video.autoplay ? performance.now() : undefined;
  let stalledAt: number | undefined;
  /** Undefined unless the video is advancing. */
  let position: number | undefined;

  /** The hundredths that were played for the first time. A video that is still being encoded has no final length yet. */
  function takeParts(): number[] {
    if (isEarly(video.src) || !Number.isFinite(video.duration) || video.duration === 0) return [];
    const known = reported.size;
    const scale = partCount / video.duration;
    for (const [from, to] of played) {
      for (let part = Math.floor(from * scale); part < Math.min(partCount, to * scale); part++) reported.add(part);
    }
    played = [];
    return [...reported].slice(known);
  }

  function send(startupMs?: number) {
    const parts = takeParts();
    if (startupMs === undefined && parts.length === 0 && sums.watchedMs + sums.rebufferMs === 0) return;
    const body = JSON.stringify({
      startupMs,
      embedded: location.pathname.includes('/embed'),
      watchedMs: bounded(sums.watchedMs),
      rebuffers: Math.min(maxRebuffers, sums.rebuffers),
      rebufferMs: bounded(sums.rebufferMs),
      parts,
      version,
    });
    sums = { watchedMs: 0, rebuffers: 0, rebufferMs: 0 };
    const { player: id, token } = player.dataset;
    // sendBeacon would include the session's cookie. A failed beacon is not repeated, because it may have been counted.
    fetch(`/stream/${id}/beacon${token ? `?token=${token}` : ''}`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      credentials: 'omit',
      keepalive: true,
      body,
    }).catch(() => {});
  }

  function advance() {
    if (position === undefined || video.seeking || video.currentTime <= position) return;
    const now = video.currentTime;
    const last = played.at(-1);
    if (last?.[1] === position) last[1] = now;
    else played.push([position, now]);
    sums.watchedMs += ((now - position) * 1000) / (video.playbackRate || 1);
    position = now;
  }

  function endStall() {
    const ms = stalledAt === undefined ? 0 : performance.now() - stalledAt;
    stalledAt = undefined;
    if (ms < minRebufferMs) return;
    sums.rebuffers++;
    sums.rebufferMs += ms;
  }

  function interrupt() {
    endStall();
    position = undefined;
  }

  function leave() {
    advance();
    endStall();
    send();
  }

  video.addEventListener('hls', event =>
    (event as CustomEvent<Hls>).detail.on('hlsFragLoaded', (_, { frag }) => {
      version = Number(/\/segment\/v(\d+)-/.exec(frag.url)?.[1]) || version;
    }),
  );
  video.addEventListener('play', () => {
    askedAt ??= performance.now();
  });
  video.addEventListener('playing', () => {
    endStall();
    position ??= video.currentTime;
    if (!hasStarted) send(bounded(performance.now() - (askedAt ?? performance.now())));
    hasStarted = true;
  });
  video.addEventListener('waiting', () => {
    if (position !== undefined && !video.seeking) stalledAt ??= performance.now();
  });
  video.addEventListener('seeked', () => {
    if (hasStarted && !video.paused) position = video.currentTime;
  });
  video.addEventListener('pause', () => {
    leave();
    askedAt = position = undefined;
  });
  video.addEventListener('timeupdate', advance);
  video.addEventListener('seeking', interrupt);
  video.addEventListener('emptied', interrupt);
  addEventListener('pagehide', leave);
  document.addEventListener('visibilitychange', () => document.hidden && leave());
  setInterval(() => send(), everyMs);
}
