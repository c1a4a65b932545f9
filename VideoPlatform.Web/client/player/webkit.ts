// Works around faults of WebKit. Each shows with other packagers' segments too.
import type Hls from 'hls.js';
import type { Events } from 'hls.js';

const isWebKit = navigator.vendor.startsWith('Apple');
const isWebKitGtk = isWebKit && navigator.userAgent.includes('Linux');

/** The first event after which a video can seek. WebKitGTK hangs if it is asked to while it decodes the first frame. */
export const canSeek = isWebKitGtk ? 'loadeddata' : 'loadedmetadata';

/** Whether the buffer ahead can be replaced with another quality. In a paused WebKitGTK, that can fail or hang the page. */
export const canSwitch = (video: HTMLVideoElement): boolean => !(isWebKitGtk && video.paused && !video.ended && video.buffered.length > 0);

export function webkit(video: HTMLVideoElement): void {
  if (isWebKitGtk) {
    keepSilent(video);
    keepPausedOrPlaying(video);
    seekAfterFirstFrame(video);
    keepBufferWhilePaused(video);
  }
  if (isWebKit && self.origin === 'null') attachInSandbox(video);
}

/** A change of speed unmutes a video in WebKitGTK, which pauses it if the page may not play sound. So a muted one also has no volume. */
function keepSilent(video: HTMLVideoElement): void {
  const wanted = { muted: video.muted, volume: video.volume };
  const apply = (change: object) => {
    Object.assign(wanted, change);
    Reflect.set(Object.getPrototypeOf(video), 'volume', wanted.muted ? 0 : wanted.volume, video);
    Reflect.set(Object.getPrototypeOf(video), 'muted', wanted.muted, video);
  };
  for (const name of ['muted', 'volume'] as const) {
    Object.defineProperty(video, name, { get: () => wanted[name], set: value => apply({ [name]: value }) });
  }
  apply({});
}

/**
 * WebKitGTK often pauses by itself just after it has started. It starts by itself, mostly with a frozen frame, after a seek from the end,
 * and if it is paused during a seek or a change of speed. A change at any other time is the viewer's, such as by a media key.
 */
function keepPausedOrPlaying(video: HTMLVideoElement): void {
  const withinMilliseconds = 1000;
  let isPaused = true;
  let guardedUntil = 0;
  const guard = (wanted: boolean) => {
    isPaused = wanted;
    guardedUntil = performance.now() + withinMilliseconds;
  };
  const [play, pause] = [video.play.bind(video), video.pause.bind(video)];
  video.play = () => {
    guard(false);
    return play();
  };
  video.pause = () => {
    guard(true);
    pause();
  };
  const restore = () => {
    if (video.paused === isPaused || video.ended) return;
    if (isPaused) video.pause();
    else video.play().catch(() => {});
  };
  const onChange = () => {
    const isGuarded = !video.ended && (video.seeking || performance.now() < guardedUntil);
    if (isGuarded) setTimeout(restore, isPaused ? 0 : withinMilliseconds / 4);
    else isPaused = video.paused;
  };
  for (const type of ['playing', 'seeked']) video.addEventListener(type, () => guard(isPaused));
  for (const type of ['play', 'pause']) video.addEventListener(type, onChange);
}

/** hls.js does not wait for `canSeek`: in a broadcast that has just begun, it seeks within the segment whose first frame is being decoded. */
function seekAfterFirstFrame(video: HTMLVideoElement): void {
  const skippedSeconds = 2002 / 24_000; // WebKit starts by itself across a gap of this length
  let wanted: number | undefined;
  video.addEventListener('hls', event => {
    (event as CustomEvent<Hls>).detail.on('hlsMediaAttaching' as Events.MEDIA_ATTACHING, (_, { media }) => {
      wanted = undefined;
      Object.defineProperty(media, 'currentTime', {
        configurable: true,
        get: () => Reflect.get(HTMLMediaElement.prototype, 'currentTime', media),
        set: (time: number) => {
          const isDecoding = !media.seeking && media.buffered.length > 0 && media.buffered.start(0) <= media.currentTime + skippedSeconds;
          wanted = isDecoding ? time : undefined;
          if (!isDecoding) Reflect.set(HTMLMediaElement.prototype, 'currentTime', time, media);
        },
      });
      const release = () => {
        Reflect.deleteProperty(media, 'currentTime');
        if (wanted !== undefined) media.currentTime = wanted;
        wanted = undefined;
      };
      media.addEventListener('loadeddata', release, { once: true });
    });
  });
}

/** Unless `canSwitch`, another quality applies only to the segments that are not loaded yet. */
function keepBufferWhilePaused(video: HTMLVideoElement): void {
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    Object.defineProperty(api, 'nextLevel', {
      get: () => Reflect.get(Object.getPrototypeOf(api), 'nextLevel', api),
      set: (level: number) => Reflect.set(Object.getPrototypeOf(api), canSwitch(video) ? 'nextLevel' : 'loadLevel', level, api),
    });
  });
}

/** In a sandboxed frame, WebKit refuses the address that hls.js makes for its MediaSource, but takes the object. */
function attachInSandbox(video: HTMLVideoElement): void {
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    api.on('hlsMediaAttaching' as Events.MEDIA_ATTACHING, (_, { media }) => {
      media.srcObject = (api as unknown as { bufferController: { mediaSource: MediaSource } }).bufferController.mediaSource;
    });
  });
}
