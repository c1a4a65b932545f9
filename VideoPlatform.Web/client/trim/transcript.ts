// The whole file's transcript. Ticking a line cuts it, and removing the tick brings it back.
import { fetchCues, plainOf } from '../captions/cues.ts';
import { folded } from '../captions/folding.ts';
import { partOf } from '../captions/page.ts';
import { t } from '../texts.js';
import { fateOf, type Span, spanOfLines, withCut, withRestored } from './edit.ts';
import { type Editing, make, say } from './parts.ts';
import { shortTimeOf } from './times.ts';

/** A longer list is shown in pages. */
const pageSize = 200;

type Line = Span & { text: string; words: string };
type Row = { index: number; item: HTMLElement; box: HTMLInputElement };

export function transcript({ draft, playhead, signal }: Editing, root: HTMLDetailsElement): void {
  const [list, status] = ['ol', '[role=status]'].map(selector => partOf(root, selector));
  const [retry, earlier, later] = ['retry', 'earlier', 'later'].map(name => partOf(root, `[data-lines=${name}]`));
  const search = partOf<HTMLInputElement>(root, '[type=search]');
  const language = partOf<HTMLSelectElement>(root, 'select');
  let lines: Line[] = [];
  let rows: Row[] = [];
  let first = 0;
  let lastTicked: number | undefined;
  let current: Row | undefined;

  async function load(): Promise<void> {
    const chosen = language.value;
    say(status, t('Loading…'));
    const track = await fetchCues(`${root.dataset.address}/${chosen}?untrimmed=true`).catch(() => undefined);
    if (chosen !== language.value) return;
    lines = (track?.cues ?? [])
      .filter(cue => cue.start < draft.fileSeconds)
      .map(cue => ({ start: cue.start, end: Math.min(cue.end, draft.fileSeconds), text: plainOf(cue), words: folded(plainOf(cue)) }));
    [list.lang, lastTicked, retry.hidden] = [chosen, undefined, track !== undefined];
    show(search.value ? 0 : lines.findLastIndex(line => line.start <= playhead.time));
    if (!track) say(status, t('The captions could not be loaded.'));
  }

  function rowOf(index: number): Row {
    const { start, text } = lines[index];
    const box = Object.assign(document.createElement('input'), { type: 'checkbox', tabIndex: -1 });
    const play = Object.assign(make('button', 'cue-time', shortTimeOf(Math.floor(start))), { type: 'button', tabIndex: -1 });
    const [item, label] = [make('li', ''), make('label', '')];
    play.setAttribute('aria-label', t('Play from {0}', play.textContent));
    play.onclick = () => playhead.play(start);
    // With a search, the lines between two rows are not shown, and must not be cut unseen.
    box.onclick = ({ shiftKey }) => tick(index, shiftKey && !search.value ? (lastTicked ?? index) : index, box.checked);
    label.append(box, Object.assign(make('span', '', text), { dir: 'auto' }));
    item.append(play, label);
    return { index, item, box };
  }

  function tick(index: number, other: number, isCut: boolean): void {
    const span = spanOfLines(draft.kept, lines, Math.min(index, other), Math.max(index, other));
    lastTicked = index;
    if (!draft.apply((isCut ? withCut : withRestored)(draft.edit, span))) say(status, draft.refusal);
    else if (!playhead.isPlaying) playhead.seek(lines[index].start);
  }

  function show(from: number): void {
    const words = folded(search.value);
    const found = [...lines.keys()].filter(index => lines[index].words.includes(words));
    first = Math.floor(Math.max(0, Math.min(from, found.length - 1)) / pageSize) * pageSize;
    rows = found.slice(first, first + pageSize).map(rowOf);
    list.replaceChildren(...rows.map(row => row.item));
    list.scrollTop = 0;
    [earlier.hidden, later.hidden] = [first === 0, first + pageSize >= found.length];
    say(status, rows.length ? t('Lines {0} to {1} of {2}', first + 1, first + rows.length, found.length) : t('Nothing found'));
    makeTabStop(rows[0]);
    drawTicks();
    follow();
  }

  function drawTicks(): void {
    for (const { index, box } of rows) {
      const fate = fateOf(draft.kept, lines[index]);
      [box.checked, box.indeterminate] = [fate === 'cut', fate === 'divided'];
    }
  }

  function follow(): void {
    const row = rows.find(({ index }) => lines[index].start <= playhead.time && playhead.time < lines[index].end);
    if (row === current) return;
    current?.item.removeAttribute('aria-current');
    current = row;
    row?.item.setAttribute('aria-current', 'true');
    if (row && !list.matches(':hover, :focus-within')) list.scrollTop = row.item.offsetTop - list.clientHeight / 3;
  }

  /** The list is one stop for the Tab key; the arrow keys move within it. */
  function makeTabStop(stop?: Row): void {
    for (const row of rows) row.box.tabIndex = row === stop ? 0 : -1;
  }

  function turn(pages: number): void {
    show(first + pages * pageSize);
    rows[0].box.focus();
  }

  list.onkeydown = event => {
    const at = rows.findIndex(row => row.box === event.target);
    if (at >= 0 && event.key === 'Enter') playhead.play(lines[rows[at].index].start);
    const row = rows[{ ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: rows.length - 1 }[event.key] ?? -1];
    if (!row) return;
    event.preventDefault();
    makeTabStop(row);
    row.box.focus();
  };
  list.onmousedown = event => void (event.shiftKey && event.preventDefault()); // Firefox does not tick a label whose text gets selected
  search.oninput = () => show(0);
  earlier.onclick = () => turn(-1);
  later.onclick = () => turn(1);
  language.onchange = retry.onclick = load;
  root.ontoggle = () => root.open && lines.length === 0 && load();
  draft.addEventListener('settled', drawTicks, { signal });
  playhead.addEventListener('change', follow, { signal });
  root.hidden = false;
  if (root.open) load();
}
