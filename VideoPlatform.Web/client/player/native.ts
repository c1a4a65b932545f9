// For browsers without MediaSource. Those that play HLS themselves get the playlist's address from hls-video-element.
import { Hls } from 'hls-video-element';
import { captionsOf } from '../captions/shown.ts';

interface Caption {
  language: string;
  label: string;
  url: string;
}

export const canPlay = (video: HTMLVideoElement): boolean => Hls.isSupported() || video.canPlayType('application/vnd.apple.mpegurl') !== '';

/** Safari lists the playlist's captions. Chromium does not, so it gets them as files. */
export function nativeCaptions(player: HTMLElement, video: HTMLVideoElement): void {
  if (Hls.isSupported()) return;
  const files = () => video.querySelectorAll('track[kind=subtitles]');
  video.addEventListener('loadedmetadata', () => {
    if (captionsOf(video).length) return;
    for (const { language, label, url } of JSON.parse(player.dataset.captions ?? '[]') as Caption[]) {
      const src = new URL(url, location.href);
      if (player.dataset.token) src.searchParams.set('token', player.dataset.token);
      video.append(Object.assign(document.createElement('track'), { kind: 'subtitles', srclang: language, label, src }));
    }
  });
  video.textTracks.addEventListener('addtrack', () => {
    if (captionsOf(video).length > files().length) for (const file of files()) file.remove(); // the playlist's came late
  });
}
