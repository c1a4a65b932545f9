// Moves the handles, the playhead and the edges of cuts with a pointer or with keys. A drag across the timeline makes a cut.
import type Hls from 'hls.js';
import { partOf, videoOfPage } from '../captions/page.ts';
import { between, clamp, type Edit, minKeptSeconds, toMilliseconds, withCut, withoutCut } from './edit.ts';
import type { Editing } from './parts.ts';
import { lastFrameSeconds } from './playhead.ts';

type Slider = 'start' | 'end' | 'playhead';

/** A pointer that moves less has clicked. */
const minDragPixels = 5;

const edgePixels = { mouse: 6, other: 14 };
const defaultFrameRate = 30;

/** Returns the seconds by which a key moves a slider. */
function stepOf({ key, shiftKey }: KeyboardEvent, visibleSeconds: number): number | undefined {
  const video = videoOfPage() as (HTMLVideoElement & { api?: Hls }) | null;
  const frame = 1 / (video?.api?.levels.at(-1)?.frameRate || defaultFrameRate);
  const [arrow, page] = [shiftKey ? 1 : 0.1, Math.max(5, Math.round(visibleSeconds / 20))];
  const steps = { ArrowLeft: -arrow, ArrowDown: -arrow, ArrowRight: arrow, ArrowUp: arrow, PageDown: -page, PageUp: page };
  return { ...steps, ',': -frame, '.': frame, Home: -Infinity, End: Infinity }[key];
}

export function gestures({ root, draft, playhead, view }: Editing): void {
  const strip = partOf(root, '.trim-timeline');
  const timeOf = (slider: Slider) => (slider === 'playhead' ? playhead.time : draft.edit[slider]);

  function move(slider: Slider, wanted: number): void {
    const { start, end } = draft.edit;
    const [min, max] = { start: [0, end - minKeptSeconds], end: [start + minKeptSeconds, Infinity], playhead: [0, Infinity] }[slider];
    const time = Math.min(view.fileSeconds, toMilliseconds(clamp(wanted, min, max)));
    view.reach(time);
    if (slider === 'playhead') playhead.seek(time);
    else if (draft.try({ ...draft.edit, [slider]: time })) playhead.stopAt(time - (slider === 'end' ? lastFrameSeconds : 0));
  }

  /** Rounds to what a pixel can tell. */
  function timeAt(x: number): number {
    const { left, width } = strip.getBoundingClientRect();
    const [time, steps] = [view.start + (view.seconds * (x - left)) / width, view.seconds / width > 0.02 ? 10 : 100];
    return time >= view.fileSeconds ? view.fileSeconds : Math.max(0, Math.round(time * steps) / steps);
  }

  /** Returns the edit without the cut that a drag changes, and the edge of that cut which stays. */
  function grab({ clientX, pointerType }: PointerEvent): { rest: Edit; anchor: number } {
    const time = timeAt(clientX);
    const reach = (edgePixels[pointerType === 'mouse' ? 'mouse' : 'other'] * view.seconds) / strip.clientWidth;
    const edges = draft.edit.cuts.flatMap(({ start, end }, index) => [
      { index, distance: Math.abs(time - start), anchor: end },
      { index, distance: Math.abs(time - end), anchor: start },
    ]);
    const [edge] = edges.filter(({ distance }) => distance <= reach).sort((one, other) => one.distance - other.distance);
    return edge ? { rest: withoutCut(draft.edit, edge.index), anchor: edge.anchor } : { rest: draft.edit, anchor: time };
  }

  function dragOf(down: PointerEvent, slider: Slider | undefined): (x: number) => void {
    if (slider === 'playhead') return x => move(slider, timeAt(x));
    if (slider) {
      const { left, width } = strip.getBoundingClientRect();
      const offset = down.clientX - left - width * view.shareOf(timeOf(slider));
      return x => move(slider, timeAt(x - offset));
    }
    const { rest, anchor } = grab(down);
    return x => {
      const time = timeAt(x);
      view.reach(time);
      if (draft.try(withCut(rest, between(anchor, time)))) playhead.stopAt(time);
    };
  }

  strip.onpointerdown = down => {
    if (down.button !== 0 || !down.isPrimary) return;
    const target = down.target as HTMLElement;
    const slider = (target.closest('.trim-ruler') ? 'playhead' : target.dataset.slider) as Slider | undefined;
    const [drag, before] = [dragOf(down, slider), draft.edit];
    let isDragging = false;
    strip.setPointerCapture(down.pointerId);
    strip.onpointermove = ({ clientX, isPrimary }) => {
      isDragging ||= isPrimary && Math.abs(clientX - down.clientX) >= minDragPixels;
      if (isDragging && isPrimary) drag(clientX);
    };
    strip.onpointerup = strip.onpointercancel = ({ type, isPrimary }) => {
      if (!isPrimary) return;
      strip.onpointermove = strip.onpointerup = strip.onpointercancel = null;
      if (type === 'pointercancel') {
        if (isDragging) draft.try(before); // the finger scrolls the page
      } else {
        if (!isDragging && slider !== 'start' && slider !== 'end') move('playhead', timeAt(down.clientX));
        partOf(strip, `[data-slider=${slider ?? 'playhead'}]`).focus({ preventScroll: true });
      }
      draft.settle();
    };
  };

  for (const element of strip.querySelectorAll<HTMLElement>('[data-slider]')) {
    const slider = element.dataset.slider as Slider;
    element.onfocus = () => view.reveal(timeOf(slider));
    element.onkeydown = event => {
      const step = stepOf(event, view.seconds);
      if (!step || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      const time = timeOf(slider) + step;
      move(slider, /^[,.]$/.test(event.key) ? time : Math.round(time * 10) / 10);
    };
    if (slider !== 'playhead') element.onkeyup = element.onblur = () => draft.settle(); // a held key is one step
  }
}
