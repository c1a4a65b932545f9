import type Hls from 'hls.js';
import type { Level } from 'hls.js';

interface Rendition {
  src?: string;
  width: number;
  height: number;
}

interface RenditionMenu extends HTMLElement {
  formatRendition(rendition: Rendition): string;
}

/** Lets Auto prefer AV1, and HDR on a display that has it. Names the codecs in the quality menu if there are several. */
export function codecs(player: HTMLElement, video: HTMLVideoElement): void {
  let api: Hls | undefined;
  video.addEventListener('hls', event => {
    api = (event as CustomEvent<Hls>).detail;
    api.config.videoPreference = {}; // without any, hls.js chooses by bit rate alone
  });

  const menu = player.querySelector<RenditionMenu>('media-rendition-menu');
  if (!menu) return;
  menu.formatRendition = ({ src, width, height }) => {
    const levels = api?.levels ?? [];
    const level = levels.find(({ uri }) => uri === src);
    const size = `${Math.min(width, height)}p`;
    return level && new Set(levels.map(kindOf)).size > 1 ? `${size} ${kindOf(level)}` : size;
  };
}

export function kindOf({ videoCodec, videoRange }: Level): string {
  if (videoRange !== 'SDR') return 'HDR';
  return videoCodec?.startsWith('av01') ? 'AV1' : 'H.264';
}
