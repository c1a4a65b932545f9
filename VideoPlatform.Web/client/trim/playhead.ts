// Shows the player's position on the timeline, and previews the kept part. The player's times count from the served version's start.
import { videoOfPage } from '../captions/page.ts';

/** A position that is further past the preview's end comes from a seek. */
const maxOvershootSeconds = 1;

/** The frame at the end is not kept. */
export const lastFrameSeconds = 0.003;

let stopAt: number | undefined;
let frame = 0;

function partsOf(timeline: HTMLElement) {
  const [start, end] = timeline.querySelectorAll('input');
  return { start: start.valueAsNumber, end: end.valueAsNumber, length: Number(end.max), offset: Number(timeline.dataset.start) };
}

/** Runs for each frame while the video plays, because timeupdate comes only about four times a second. */
export function followPlayer(): void {
  cancelAnimationFrame(frame);
  const timeline = document.querySelector<HTMLElement>('.trim-timeline');
  const video = videoOfPage();
  if (!timeline || !video) {
    stopAt = undefined;
    return;
  }
  if (stopAt !== undefined && video.currentTime >= stopAt) {
    const end = stopAt;
    stopAt = undefined;
    if (video.currentTime < end + maxOvershootSeconds) {
      video.pause();
      video.currentTime = end;
    }
  }
  const { length, offset } = partsOf(timeline);
  timeline.style.setProperty('--playhead', `${Math.min(100, (100 * (offset + (video.currentTime || 0))) / length)}%`);
  if (video.paused === false) frame = requestAnimationFrame(followPlayer);
}

document.addEventListener('click', ({ target }) => {
  const timeline = document.querySelector<HTMLElement>('.trim-timeline');
  const video = videoOfPage();
  if (!timeline || !video?.play || !(target as Element).closest('[data-preview-trim]')) return;
  const { start, end, offset } = partsOf(timeline);
  const [from, to] = [Math.max(0, start - offset), end - offset - lastFrameSeconds];
  if (to <= from) return;
  video.currentTime = from;
  stopAt = to;
  video.scrollIntoView({ block: 'nearest' });
  video.play().catch(() => undefined); // the player reports its own failures
});
document.addEventListener('pause', () => (stopAt = undefined), { capture: true });
for (const type of ['playing', 'timeupdate', 'seeking']) document.addEventListener(type, followPlayer, { capture: true });
