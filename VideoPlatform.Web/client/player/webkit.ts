// Works around faults of WebKit. Each shows with other packagers' segments too.
import type Hls from 'hls.js';
import type { Events } from 'hls.js';

const isWebKit = navigator.vendor.startsWith('Apple');
const isWebKitGtk = isWebKit && navigator.userAgent.includes('Linux');

/** The first event after which a video can seek. WebKitGTK hangs if it is asked to while it decodes the first frame. */
export const canSeek = isWebKitGtk ? 'loadeddata' : 'loadedmetadata';

export function webkit(video: HTMLVideoElement): void {
  if (isWebKitGtk) {
    keepPlaying(video);
    seekAfterFirstFrame(video);
  }
  if (isWebKit && self.origin === 'null') attachInSandbox(video);
}

/** WebKitGTK often pauses by itself just after it has started or resumed, and does not always go on. */
function keepPlaying(video: HTMLVideoElement): void {
  const withinMilliseconds = 1000;
  const pause = video.pause.bind(video);
  let startedAt = Number.NEGATIVE_INFINITY;
  video.pause = () => {
    startedAt = Number.NEGATIVE_INFINITY;
    pause();
  };
  video.addEventListener('playing', () => {
    if (!video.paused) startedAt = performance.now();
  });
  video.addEventListener('pause', () => {
    const since = startedAt;
    if (performance.now() - since > withinMilliseconds) return;
    setTimeout(() => since === startedAt && video.paused && !video.ended && video.play().catch(() => {}), withinMilliseconds / 4);
  });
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

/** In a sandboxed frame, WebKit refuses the address that hls.js makes for its MediaSource, but takes the object. */
function attachInSandbox(video: HTMLVideoElement): void {
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    api.on('hlsMediaAttaching' as Events.MEDIA_ATTACHING, (_, { media }) => {
      media.srcObject = (api as unknown as { bufferController: { mediaSource: MediaSource } }).bufferController.mediaSource;
    });
  });
}
