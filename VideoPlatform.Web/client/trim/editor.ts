// The editor of trims and cuts (TrimPanel.razor). Its timeline has the times of the file, while the player has the served version.
import { partOf, videoOfPage } from '../captions/page.ts';
import { t } from '../texts.js';
import { announce } from '../toast.js';
import { cutList, cutMarker } from './cuts.ts';
import { showDividedCues } from './divided.ts';
import { Draft } from './draft.ts';
import { keptOf, lengthOf, without } from './edit.ts';
import { frames } from './frames.ts';
import { gestures } from './gestures.ts';
import { type Editing, say } from './parts.ts';
import { Playhead } from './playhead.ts';
import { timeline } from './timeline.ts';
import { cutsOf, shortTimeOf } from './times.ts';
import { transcript } from './transcript.ts';
import { View } from './view.ts';
import { waveform } from './waveform.ts';

/** The keys of the timeline, and the buttons that they press. */
const keys: Record<string, string> = { ' ': 'play', c: 'mark', '+': 'closer', '=': 'closer', '-': 'further' };

let shown: { root: HTMLElement; stop: AbortController; refresh(): void } | undefined;

function controls({ root, draft, playhead, view, signal }: Editing, panel: HTMLElement, abandonCut: () => boolean): void {
  const button = (name: string) => partOf(panel, `[data-do=${name}]`);
  const allow = (name: string, isAllowed: boolean) => button(name).setAttribute('aria-disabled', `${!isAllowed}`); // it keeps the focus
  const skips = partOf<HTMLInputElement>(root, '[data-skips]');
  const [play, mark] = [button('play'), button('mark')];
  const actions: Record<string, () => unknown> = {
    play: () => playhead.toggle(),
    undo: () => (abandonCut() || draft.undo()) && announce(t('Undone.')),
    redo: () => draft.redo() && announce(t('Redone.')),
    closer: () => view.zoom(2, playhead.time),
    further: () => view.zoom(0.5, playhead.time),
    start: () => draft.apply({ ...draft.edit, start: Math.round(playhead.time * 10) / 10 }),
    end: () => draft.apply({ ...draft.edit, end: Math.round(playhead.time * 10) / 10 }),
    preview() {
      playhead.skipsCuts = skips.checked = true;
      playhead.play(draft.kept[0]?.start);
      videoOfPage()?.scrollIntoView({ block: 'nearest' });
    },
  };

  function draw(): void {
    allow('undo', draft.canUndo || !mark.matches('.quiet'));
    allow('redo', draft.canRedo);
    allow('closer', !view.isClosest);
    allow('further', !view.isWhole);
  }

  function onClick({ target }: Event): void {
    actions[(target as Element).closest<HTMLElement>('[data-do]')?.dataset.do ?? '']?.();
    draw();
  }

  function onKey(event: KeyboardEvent): void {
    const [target, key] = [event.target as Element, event.key?.toLowerCase()]; // no key when the browser fills in a form
    if (event.altKey || target.matches('textarea, input:not([type=checkbox], [type=range])')) return;
    const withControl = { z: event.shiftKey ? 'redo' : 'undo', y: 'redo' }[key];
    const name = event.ctrlKey || event.metaKey ? withControl : target.closest('.trim-timeline') && keys[key];
    if (key === 'escape' && abandonCut()) draw();
    if (!name) return;
    event.preventDefault();
    if (!event.repeat || (name !== 'play' && name !== 'mark')) button(name).click();
  }

  function drawPlay(): void {
    play.classList.toggle('playing', playhead.isPlaying);
    say(partOf(play, 'span'), playhead.isPlaying ? t('Pause') : t('Play'));
  }

  panel.addEventListener('click', onClick, { signal });
  panel.addEventListener('keydown', onKey, { signal });
  skips.onchange = () => {
    playhead.skipsCuts = skips.checked;
  };
  draft.addEventListener('settled', draw);
  view.addEventListener('change', draw);
  playhead.addEventListener('change', drawPlay);
  draw();
  drawPlay();
}

function outcome({ root, draft, playhead }: Editing): void {
  const [summary, problem, unseen] = ['.trim-summary', '.problem', '.trim-unseen'].map(name => partOf(root, name));
  function draw(): void {
    const [count, left, whole] = [draft.edit.cuts.length, shortTimeOf(lengthOf(draft.kept)), shortTimeOf(draft.fileSeconds)];
    say(summary, `${t('Length: {0} of {1}', left, whole)}${count ? ` · ${t('{0} cut|{0} cuts', count)}` : ''}`);
  }

  function drawNotices(): void {
    unseen.hidden = lengthOf(without(draft.kept, playhead.served)) < 0.05;
    problem.hidden = !draft.refusal;
    say(problem, draft.refusal);
  }

  draft.addEventListener('settled', draw);
  draft.addEventListener('change', drawNotices);
  draw();
  drawNotices();
}

/** Returns what to do after each refresh of the page, which can bring other fields, another player or a transcript. */
function open(root: HTMLElement, panel: HTMLElement, signal: AbortSignal): () => void {
  const { seconds, start, end, cuts = '' } = root.dataset;
  const draft = new Draft(partOf(panel, 'form[data-draft]'), Number(seconds));
  const playhead = new Playhead(keptOf({ start: Number(start), end: Number(end), cuts: cutsOf(cuts) }), draft, signal);
  const editing = { root, draft, playhead, view: new View(draft.fileSeconds), signal };
  const showCues = () => showDividedCues(draft.edit, draft.fileSeconds);
  let media: { video: HTMLVideoElement; stop: AbortController } | undefined;

  function finishTyping(): void {
    draft.follow();
    draft.settle();
  }

  root.hidden = false;
  for (const part of [timeline, gestures, cutList, outcome]) part(editing);
  controls(editing, panel, cutMarker(editing));
  // If the list of cuts grew only when a field is left, the page would move under the click that leaves it.
  draft.form.addEventListener('input', ({ isTrusted }) => isTrusted && draft.follow(), { signal });
  draft.form.addEventListener('change', finishTyping, { signal });
  draft.addEventListener('settled', showCues);
  signal.addEventListener('abort', () => media?.stop.abort());
  return () => {
    if (draft.follow()) draft.settle();
    showCues();
    const lines = panel.querySelector<HTMLDetailsElement>('.trim-transcript[hidden]');
    if (lines) transcript(editing, lines);
    const video = videoOfPage();
    if (!video || video === media?.video) return;
    media?.stop.abort();
    media = { video, stop: new AbortController() };
    frames(editing, video, media.stop.signal).catch(() => undefined); // the timeline works without thumbnails
    waveform(editing, video, media.stop.signal);
  };
}

/** Each version has an editor of its own. */
function start(): void {
  const root = document.querySelector<HTMLElement>('.trim-editor');
  const panel = root?.closest<HTMLElement>('[data-trim]');
  if (root !== shown?.root) {
    shown?.stop.abort();
    const stop = new AbortController();
    shown = root && panel ? { root, stop, refresh: open(root, panel, stop.signal) } : undefined;
  }
  shown?.refresh();
}

addEventListener('refreshed', start);
start();
