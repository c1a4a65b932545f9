// The timeline's thumbnails, from the served version's storyboard. What that version leaves out has none.
import { partOf } from '../captions/page.ts';
import { cues } from '../storyboard.js';
import { versionTimeOf, within } from './edit.ts';
import { type Editing, oncePerFrame } from './parts.ts';

export async function frames({ root, playhead, view }: Editing, video: HTMLVideoElement, signal: AbortSignal): Promise<void> {
  const canvas = partOf<HTMLCanvasElement>(root, '.trim-frames');
  const address = video.querySelector<HTMLTrackElement>('track[label=thumbnails]')?.src;
  canvas.hidden = !address;
  const tiles = address ? await cues(address) : [];
  if (tiles.length === 0) return;
  const sheet = Object.assign(new Image(), { src: tiles[0].file.href });
  await sheet.decode();

  const draw = oncePerFrame(() => {
    const [width, height] = [canvas.clientWidth, canvas.clientHeight].map(pixels => Math.round(pixels * devicePixelRatio));
    const context = Object.assign(canvas, { width, height }).getContext('2d');
    if (!context || !width || !height) return;
    const tileWidth = (height * tiles[0].w) / tiles[0].h;
    const tileSeconds = (view.seconds * tileWidth) / width;
    for (let slot = Math.floor(view.start / tileSeconds); slot * tileSeconds < view.end; slot++) {
      const left = slot * tileSeconds;
      for (const { start, end } of within(playhead.served, { start: left, end: left + tileSeconds })) {
        const time = versionTimeOf(playhead.served, (start + end) / 2);
        const { x, y, w, h } = tiles.findLast(tile => tile.start <= time) ?? tiles[0];
        const [from, share] = [(start - left) / tileSeconds, (end - start) / tileSeconds];
        context.drawImage(sheet, x + from * w, y, share * w, h, width * view.shareOf(start), 0, share * tileWidth, height);
      }
    }
    canvas.dataset.drawn = '';
  });
  view.addEventListener('change', draw, { signal });
  if (!signal.aborted) draw();
}
