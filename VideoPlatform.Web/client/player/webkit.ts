// Works around faults of WebKit. Each shows with other packagers' segments too.
import type Hls from 'hls.js';
import type { Events } from 'hls.js';

const isWebKit = navigator.vendor.startsWith('Apple');
const isWebKitGtk = isWebKit && navigator.userAgent.includes('Linux');

/** The first event after which a video can seek. WebKitGTK hangs if it is asked to while it decodes the first frame. */
export const canSeek = isWebKitGtk ? 'loadeddata' : 'loadedmetadata';

export function webkit(video: HTMLVideoElement): void {
  // WebKitGTK can pause a video that was started before its first seek has ended. The player starts it at canplay anyway.
  if (isWebKitGtk) video.autoplay = false;

  // In a sandboxed frame, WebKit refuses the address that hls.js makes for its MediaSource, but takes the object.
  if (!isWebKit || self.origin !== 'null') return;
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    api.on('hlsMediaAttaching' as Events.MEDIA_ATTACHING, (_, { media }) => {
      media.srcObject = (api as unknown as { bufferController: { mediaSource: MediaSource } }).bufferController.mediaSource;
    });
  });
}
