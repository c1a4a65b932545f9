// Draws the sound of the visible part. It loads only that part, and nothing while the part is long.
import { partOf } from '../captions/page.ts';
import { t } from '../texts.js';
import { lengthOf, type Span, versionTimeOf, within } from './edit.ts';
import { type Editing, oncePerFrame, say } from './parts.ts';
import { openSound, peaksPerSecond, type Segment, type Sound } from './sound.ts';

/** About 10 MB of audio. */
const maxVisibleSeconds = 600;

const parallelLoads = 2;

/** Loading waits until the view rests. */
const restMs = 200;

/** The width of the SVG's view box. */
const columns = 600;

/** The loudest visible peak fills the lane, so that quiet speech shows. Below this level it does not, so that noise stays flat. */
const minFullPeak = 32;

const overlaps = (one: Span, other: Span) => one.end > other.start && one.start < other.end;

function peakOf(segments: Segment[], span: Span): number {
  let peak = 0;
  for (const { start, peaks = [] } of segments.filter(segment => overlaps(segment, span))) {
    const last = Math.min(peaks.length, (span.end - start) * peaksPerSecond);
    for (let i = Math.max(0, Math.floor((span.start - start) * peaksPerSecond)); i < last; i++) peak = Math.max(peak, peaks[i]);
  }
  return peak;
}

export function waveform({ root, playhead, view }: Editing, video: HTMLVideoElement, signal: AbortSignal): void {
  const [lane, path, note, retry] = ['.trim-sound', '.trim-sound path', '.trim-sound-note', '[data-do=sound]'].map(name =>
    partOf(root, name),
  );
  const inVersion = ({ start, end }: Span) => ({ start: versionTimeOf(playhead.served, start), end: versionTimeOf(playhead.served, end) });
  const isTooLong = () => lengthOf(within(playhead.served, view)) > maxVisibleSeconds;
  const loading = new Set<Segment>();
  let sound: Sound | undefined;
  let state: 'opening' | 'open' | 'failed' = 'opening';
  let timer: ReturnType<typeof setTimeout> | undefined;

  function visible(): Segment[] {
    const span = inVersion(view);
    return sound && !isTooLong() ? sound.segments.filter(segment => overlaps(segment, span)) : [];
  }

  function noteOf(segments: Segment[]): string {
    const loaded = segments.filter(segment => segment.peaks).length;
    if (state === 'failed') return t('The sound could not be shown.');
    if (state === 'open' && !sound) return t('This video has no sound.');
    if (sound && isTooLong()) return t('Zoom in to see the sound.');
    return state === 'opening' || loaded < segments.length
      ? t('Loading the sound: {0}%', Math.floor((100 * loaded) / (segments.length || 1)))
      : '';
  }

  const draw = oncePerFrame(() => {
    if (signal.aborted) return;
    const [segments, step] = [visible(), view.seconds / columns];
    const peaks = Array.from({ length: segments.length ? columns : 0 }, (_, x) => {
      const span = inVersion({ start: view.start + x * step, end: view.start + (x + 1) * step });
      return span.end > span.start ? peakOf(segments, span) : 0;
    });
    const full = Math.max(minFullPeak, ...peaks);
    const heights = peaks.map(peak => Math.max(1, Math.round(48 * Math.sqrt(peak / full))));
    path.setAttribute('d', heights.map((height, x) => `M${x} ${50 - height}h1v${2 * height}h-1z`).join(''));
    say(note, noteOf(segments));
    lane.dataset.state = note.textContent ? '' : 'drawn';
    retry.hidden = state !== 'failed';
  });

  async function load(): Promise<void> {
    const next = visible().find(segment => !segment.peaks && !loading.has(segment));
    if (!sound || !next || state !== 'open' || signal.aborted || loading.size >= parallelLoads) return;
    loading.add(next);
    load();
    try {
      await sound.load(next);
    } catch {
      state = 'failed';
    }
    loading.delete(next);
    draw();
    load();
  }

  async function open(): Promise<void> {
    state = 'opening';
    draw();
    try {
      sound ??= await openSound(video);
      state = 'open';
    } catch {
      state = 'failed';
    }
    draw();
    load();
  }

  function onMove(): void {
    draw();
    clearTimeout(timer);
    timer = setTimeout(load, restMs);
  }

  view.addEventListener('change', onMove, { signal });
  retry.onclick = () => {
    partOf(root, '[data-slider=playhead]').focus(); // the button disappears
    open();
  };
  open();
}
