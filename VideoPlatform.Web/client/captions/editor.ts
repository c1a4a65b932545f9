// Corrects the cues of a track. It is saved as a whole, so what has changed elsewhere is merged into it first.
import type { Editor } from '../drafts.ts';
import { post } from '../post.js';
import { t } from '../texts.js';
import { secondsOf, timeOf } from '../time.ts';
import { toast } from '../toast.js';
import { type Cue, fetchCues, plainOf, unescaped, webVttOf } from './cues.ts';
import { folded } from './folding.ts';
import { type EditedCue, edited, merge } from './merge.ts';
import { partOf, videoOfPage } from './page.ts';

const pageSize = 20;
const maxMerges = 3;

/** Tags such as <i> stay: the server escapes those that it does not know. */
const escaped = (typed: string) =>
  typed
    .replaceAll('&', '&amp;')
    .replaceAll('-->', '--&gt;')
    .replace(/\n\s*\n/g, '\n')
    .trim();

export async function start(root: Editor): Promise<void> {
  const { address = '', language = '' } = root.dataset;
  const [list, status, problem] = ['ol', '[role=status]', '.problem'].map(selector => partOf(root, selector));
  const [add, earlier, later] = ['add', 'earlier', 'later'].map(name => partOf(root, `[data-do=${name}]`));
  const form = partOf<HTMLFormElement>(root, 'form');
  const search = partOf<HTMLInputElement>(root, '[type=search]');
  const complain = (text: string) => Object.assign(problem, { hidden: !text, textContent: text });

  form.onsubmit = event => event.preventDefault();
  partOf(root, 'h2').focus();
  status.textContent = t('Loading…');
  const track = await fetchCues(`${address}/${language}`).catch(() => undefined);
  if (!track) {
    status.textContent = '';
    complain(t('The captions could not be loaded.'));
    return;
  }

  let stored = track;
  let cues = edited(stored.cues);
  let first = 0;

  function show(from: number) {
    const words = folded(search.value);
    const found = words ? cues.filter(cue => folded(plainOf(cue)).includes(words)) : cues;
    first = Math.floor(Math.max(0, Math.min(from, found.length - 1)) / pageSize) * pageSize;
    const page = found.slice(first, first + pageSize);
    list.replaceChildren(...page.map(rowOf));
    earlier.hidden = first === 0;
    later.hidden = first + pageSize >= found.length;
    status.textContent = page.length ? t('Cues {0} to {1} of {2}', first + 1, first + page.length, found.length) : t('Nothing found');
  }

  function focus(index: number) {
    show(index);
    (list.querySelectorAll('textarea')[index - first] ?? add).focus();
  }

  function reveal(index: number) {
    search.value = '';
    focus(index);
  }

  function rowOf(cue: Cue, place: number) {
    const row = partOf<HTMLTemplateElement>(root, 'template').content.cloneNode(true) as DocumentFragment;
    for (const name of ['start', 'end'] as const) {
      const field = partOf<HTMLInputElement>(row, `[data-field=${name}]`);
      field.value = timeOf(cue[name]);
      field.oninput = () => {
        const seconds = secondsOf(field.value);
        const isTime = seconds !== undefined && seconds < 500 * 3600;
        field.setCustomValidity(isTime ? '' : t('Write a time such as 1:02.500.'));
        if (isTime) cue[name] = seconds;
      };
    }
    const text = partOf<HTMLTextAreaElement>(row, 'textarea');
    text.value = unescaped(cue.text);
    text.oninput = () => {
      cue.text = escaped(text.value);
    };
    const play = partOf(row, '[data-do=play]');
    play.onclick = () => play.setAttribute('data-seek', `${cue.start}`); // the player reads it when the click reaches the document
    partOf(row, '[data-do=remove]').onclick = () => {
      cues.splice(cues.indexOf(cue), 1);
      focus(first + place);
    };
    return row;
  }

  async function save(merges = 0): Promise<void> {
    const [sent, data] = [new Map(cues.map((cue): [EditedCue, Cue] => [cue, { ...cue, was: undefined } as Cue])), new FormData(form)];
    data.set('language', language);
    data.set('etag', stored.etag);
    data.set('file', new File([webVttOf(cues)], 'captions.vtt'));
    try {
      stored = { etag: (await post(address, data)).etag, cues: [...sent.values()] };
      for (const cue of cues) cue.was = sent.get(cue);
    } catch (failure) {
      const isOutdated = (failure as { status?: number }).status === 412 && merges < maxMerges;
      const theirs = isOutdated && (await fetchCues(`${address}/${language}`).catch(() => undefined));
      if (!theirs) throw failure;
      const merged = await merge(stored.cues, cues, theirs.cues);
      if (!merged) throw new Error(t('Not saved, because this was also changed elsewhere.'));
      [stored, cues] = [theirs, merged];
      show(first);
      await save(merges + 1);
    }
  }

  form.addEventListener('submit', async () => {
    if (form.ariaBusy) return;
    const wrong = cues.findIndex(cue => cue.end <= cue.start);
    complain(wrong < 0 ? '' : t('The cue at {0} must end after it starts.', timeOf(cues[wrong].start)));
    if (wrong >= 0) return reveal(wrong);
    form.ariaBusy = 'true';
    try {
      await save();
      toast(t('Saved. Players get the change when they are loaded again.'));
    } catch (failure) {
      complain((failure as Error).message);
    } finally {
      form.ariaBusy = null;
    }
  });
  add.onclick = () => {
    const start = videoOfPage()?.currentTime ?? 0;
    const index = cues.findLastIndex(cue => cue.start <= start) + 1;
    cues.splice(index, 0, { start, end: start + 2, settings: '', text: '' });
    reveal(index);
  };
  earlier.onclick = () => form.reportValidity() && focus(first - pageSize);
  later.onclick = () => form.reportValidity() && focus(first + pageSize);
  search.oninput = () => show(0);
  root.hasChanges = () => webVttOf(cues) !== webVttOf(stored.cues);
  show(0);
}
