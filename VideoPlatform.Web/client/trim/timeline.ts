// Draws the ruler, the cuts, the handles and the playhead, and scrolls and zooms the timeline.
import { partOf } from '../captions/page.ts';
import { t } from '../texts.js';
import { clamp, type Span, within, without } from './edit.ts';
import { type Editing, make, say } from './parts.ts';
import { exactTimeOf, shortTimeOf } from './times.ts';
import type { View } from './view.ts';

const tickPixels = 80;

/** The wheel's pixels that double the zoom. */
const zoomPixels = 200;

/** Returns an element that covers the visible part of a span. */
export function bandsOf(view: View, spans: Span[], className: string): HTMLElement[] {
  return within(spans, view).map(({ start, end }) => {
    const band = make('div', className);
    band.style.left = `${100 * view.shareOf(start)}%`;
    band.style.width = `${(100 * (end - start)) / view.seconds}%`;
    return band;
  });
}

export function timeline({ root, draft, playhead, view, signal }: Editing): void {
  const [strip, ruler, bands, clock] = ['.trim-timeline', '.trim-ruler', '.trim-bands', '.trim-clock'].map(name => partOf(root, name));
  const [startHandle, endHandle, head] = ['start', 'end', 'playhead'].map(name => partOf(root, `[data-slider=${name}]`));
  const scroll = partOf<HTMLInputElement>(root, '.trim-scroll');
  const file = [{ start: 0, end: view.fileSeconds }];
  let lastTime = playhead.time;

  /** A slider outside the view is invisible, but can get the focus, which brings it into view. */
  function place(slider: HTMLElement, time: number, isRead = true): void {
    slider.style.left = `${100 * clamp(view.shareOf(time), 0, 1)}%`;
    slider.classList.toggle('outside', !view.has(time));
    if (!isRead) return;
    slider.setAttribute('aria-valuenow', time.toFixed(3));
    const isCut = slider === head && !draft.kept.some(part => part.start <= time && time <= part.end);
    slider.setAttribute('aria-valuetext', isCut ? t('{0}, cut out', shortTimeOf(time)) : shortTimeOf(time));
  }

  function drawPlayhead(): void {
    place(head, playhead.time, !playhead.isPlaying); // a screen reader would talk over the video
    say(clock, (playhead.isPlaying || view.seconds > 10 ? shortTimeOf : exactTimeOf)(playhead.time));
  }

  function drawEdit(): void {
    bands.replaceChildren(
      ...bandsOf(view, without(file, playhead.served), 'trim-missing'),
      ...bandsOf(view, without(file, [draft.edit]), 'trim-off'),
      ...bandsOf(view, draft.edit.cuts, 'trim-cut'),
    );
    place(startHandle, draft.edit.start);
    place(endHandle, draft.edit.end);
    drawPlayhead();
  }

  function drawView(): void {
    const ticks = view.ticks(strip.clientWidth / tickPixels).map(time => {
      const hasRoom = (1 - view.shareOf(time)) * strip.clientWidth >= tickPixels * 0.6;
      const tick = make('span', '', hasRoom ? shortTimeOf(time) : '');
      tick.style.left = `${100 * view.shareOf(time)}%`;
      return tick;
    });
    ruler.replaceChildren(...ticks);
    Object.assign(scroll, { disabled: view.isWhole, max: view.fileSeconds - view.seconds, value: view.start });
    scroll.style.setProperty('--share', `${(100 * view.seconds) / view.fileSeconds}%`);
    scroll.setAttribute('aria-valuetext', t('{0} to {1}', shortTimeOf(view.start), shortTimeOf(view.end)));
    drawEdit();
  }

  function onWheel(event: WheelEvent): void {
    const sideways = event.shiftKey ? event.deltaX || event.deltaY : Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : 0;
    if (!event.ctrlKey && (!sideways || view.isWhole)) return;
    event.preventDefault();
    const { left, width } = strip.getBoundingClientRect();
    if (event.ctrlKey) view.zoom(2 ** (-event.deltaY / zoomPixels), view.start + (view.seconds * (event.clientX - left)) / width);
    else view.moveTo(view.start + (view.seconds * sideways) / width);
  }

  playhead.addEventListener('change', () => {
    // Playback does not take the view from a visitor who has scrolled elsewhere.
    if (playhead.time !== lastTime && (view.has(lastTime) || !playhead.isPlaying)) view.reveal(playhead.time);
    lastTime = playhead.time;
    drawPlayhead();
  });
  draft.addEventListener('change', drawEdit);
  view.addEventListener('change', drawView);
  strip.addEventListener('wheel', onWheel, { passive: false });
  scroll.oninput = () => view.moveTo(scroll.valueAsNumber);
  scroll.onkeydown = event => {
    const pages = { ArrowLeft: -0.25, ArrowDown: -0.25, ArrowRight: 0.25, ArrowUp: 0.25, PageDown: -1, PageUp: 1 }[event.key];
    if (!pages || event.altKey) return;
    event.preventDefault(); // the browser's step is a hundredth of the file
    view.moveTo(view.start + pages * view.seconds);
  };
  const sizes = new ResizeObserver(() => view.dispatchEvent(new Event('change')));
  sizes.observe(strip);
  signal.addEventListener('abort', () => sizes.disconnect());
  drawView();
}
