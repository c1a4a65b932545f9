import type Hls from 'hls.js';
import type { Events, Level } from 'hls.js';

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
    const made = (event as CustomEvent<Hls>).detail;
    api = made;
    made.on('hlsManifestParsed' as Events.MANIFEST_PARSED, (_, { levels, firstLevel }) => {
      const start = startOf(levels, levels[firstLevel]?.height ?? 0);
      if (start) made.startLevel = levels.indexOf(start);
    });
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

/** Auto stays with the kind that it starts in, so that kind must have the smallest size, for a slow connection. */
function startOf(levels: Level[], maxHeight: number): Level | undefined {
  const wanted = [...(matchMedia('(dynamic-range: high)').matches ? ['HDR'] : []), 'AV1', 'H.264'];
  const ladder = wanted.map(kind => levels.filter(level => kindOf(level) === kind)).find(([low]) => low?.height === levels[0]?.height);
  return ladder?.length === levels.length ? undefined : ladder?.filter(({ height }) => height <= maxHeight).pop();
}

export function kindOf({ videoCodec, videoRange }: Level): string {
  if (videoRange !== 'SDR') return 'HDR';
  return videoCodec?.startsWith('av01') ? 'AV1' : 'H.264';
}
