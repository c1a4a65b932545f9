// The list of cuts, in which their times can be typed, and the button that makes a cut at the playhead.
import { partOf, videoOfPage } from '../captions/page.ts';
import { t } from '../texts.js';
import { secondsOf } from '../time.ts';
import { announce } from '../toast.js';
import { between, fileTimeOf, toMilliseconds, versionTimeOf, withCut, withoutCut } from './edit.ts';
import { type Editing, say } from './parts.ts';
import { bandsOf } from './timeline.ts';
import { exactTimeOf, shortTimeOf } from './times.ts';

/** What is played before a cut, to judge it. */
const leadSeconds = 3;

export function cutList({ root, draft, playhead }: Editing): void {
  const [list, empty] = ['.trim-cuts', '.trim-empty'].map(name => partOf(root, name));
  const template = partOf<HTMLTemplateElement>(root, 'template');

  function change(index: number, side: 'start' | 'end', seconds: number | undefined): void {
    const cut = { ...draft.edit.cuts[index], [side]: seconds };
    if (seconds === undefined) draft.refuse(t('Write a time such as 1:02.500.'));
    else if (Math.min(cut.end, draft.fileSeconds) <= cut.start) draft.refuse(t('The end must come after the start.'));
    else if (draft.apply(withCut(withoutCut(draft.edit, index), cut))) playhead.stopAt(seconds);
  }

  function newRow(index: number): HTMLElement {
    const row = template.content.firstElementChild?.cloneNode(true) as HTMLElement;
    const [play, remove] = row.querySelectorAll('button');
    for (const [i, field] of row.querySelectorAll('input').entries()) {
      const side = i ? 'end' : 'start';
      field.setAttribute('aria-label', i ? t('End of cut {0}', index + 1) : t('Start of cut {0}', index + 1));
      field.onchange = () => change(index, side, secondsOf(field.value));
      field.onkeydown = event => {
        const step = { ArrowUp: 0.1, ArrowDown: -0.1 }[event.key];
        if (!step) return;
        event.preventDefault();
        change(index, side, Math.max(0, draft.edit.cuts[index][side] + step));
      };
    }
    partOf(row, 'strong').textContent = t('Cut {0}', index + 1);
    play.title = t('Play across cut {0}', index + 1);
    remove.title = t('Remove cut {0}', index + 1);
    for (const button of [play, remove]) button.setAttribute('aria-label', button.title);
    play.onclick = () => {
      const lead = versionTimeOf(draft.kept, draft.edit.cuts[index].start) - leadSeconds;
      playhead.play(fileTimeOf(draft.kept, Math.max(0, lead)));
      videoOfPage()?.scrollIntoView({ block: 'nearest' });
    };
    remove.onclick = () => draft.apply(withoutCut(draft.edit, index));
    return row;
  }

  /** The rows stay where they are and get other times, so that the focus stays. */
  function draw(): void {
    const { cuts } = draft.edit;
    while (list.children.length < cuts.length) list.append(newRow(list.children.length));
    for (const row of [...list.children].slice(cuts.length)) {
      if (row.matches(':focus-within')) (list.children[cuts.length - 1]?.querySelector('input') ?? partOf(root, '[data-do=mark]')).focus();
      row.remove();
    }
    for (const [index, cut] of cuts.entries()) {
      const [start, end] = list.children[index].querySelectorAll('input');
      [start.value, end.value] = [exactTimeOf(cut.start), exactTimeOf(cut.end)];
    }
    [list.hidden, empty.hidden] = [cuts.length === 0, cuts.length > 0];
  }

  draft.addEventListener('change', draw);
  draw();
}

/** A cut is begun at the playhead, and ended wherever that is then. Returns a function that abandons a begun cut, if there is one. */
export function cutMarker({ root, draft, playhead, view, signal }: Editing): () => boolean {
  const [button, band] = ['[data-do=mark]', '.trim-marked'].map(name => partOf(root, name));
  let mark: number | undefined;

  function draw(): void {
    say(partOf(button, 'span'), mark === undefined ? t('Start a cut here') : t('End the cut here'));
    button.classList.toggle('quiet', mark === undefined);
    const span = mark === undefined ? undefined : between(mark, playhead.time);
    band.replaceChildren(...bandsOf(view, span ? [{ start: span.start, end: span.end + 0.001 }] : [], 'trim-cut'));
  }

  function abandon(): boolean {
    const wasBegun = mark !== undefined;
    mark = undefined;
    draw();
    return wasBegun;
  }

  button.onclick = () => {
    const time = toMilliseconds(playhead.time);
    if (mark === undefined) {
      mark = time;
      announce(t('The cut starts at {0}. Move the playhead to its end.', shortTimeOf(time)));
      return draw();
    }
    const cut = between(mark, time);
    abandon();
    if (cut.end > cut.start && draft.apply(withCut(draft.edit, cut))) {
      announce(t('Cut out from {0} to {1}.', shortTimeOf(cut.start), shortTimeOf(cut.end)));
    }
  };

  // Saving now would publish what the visitor takes for cut.
  function guard(event: Event): void {
    if (mark === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    draft.refuse(t('A cut has no end yet. End it, or choose Undo.'));
    button.focus();
  }

  draft.form.addEventListener('submit', guard, { signal });
  for (const source of [playhead, view]) source.addEventListener('change', () => mark === undefined || draw());
  draw();
  return abandon;
}
