// The transcript beside a player: has the captions' language, marks the current cue, seeks on a click, and filters by words.
import { t } from '../texts.js';
import { timeOf } from '../time.ts';
import { fetchCues, plainOf } from './cues.ts';
import { folded } from './folding.ts';
import { partOf, videoOfPage } from './page.ts';
import { inLanguage, shownIn } from './shown.ts';

/** A longer track gets several cues in a row. */
const maxRows = 5000;

/** Milliseconds for which the list stays where the reader has moved it. */
const stayFor = 5000;

type Row = { start: number; words: string; item: HTMLElement; button: HTMLElement };

function rowOf(start: number, text: string): Row {
  const button = Object.assign(document.createElement('button'), { type: 'button', tabIndex: -1 });
  button.dataset.seek = `${start}`;
  button.append(
    Object.assign(document.createElement('span'), { className: 'cue-time', textContent: timeOf(start).slice(0, -4) }),
    Object.assign(document.createElement('span'), { dir: 'auto', textContent: text }),
  );
  const item = document.createElement('li');
  item.append(button);
  return { start, words: folded(text), item, button };
}

export function start(root: HTMLElement): void {
  const [list, status, retry] = ['ol', '[role=status]', '[data-retry]'].map(selector => partOf(root, selector));
  const search = partOf<HTMLInputElement>(root, 'input');
  const language = partOf<HTMLSelectElement>(root, 'select');
  let rows: Row[] = [];
  let shown: Row[] = [];
  let current: Row | undefined;
  let movedAt = -stayFor;
  let captionLanguage: string | undefined;

  async function load() {
    const chosen = language.value;
    const url = new URL(language.selectedOptions[0].dataset.url ?? '', location.href);
    const token = document.querySelector<HTMLElement>('[data-player]')?.dataset.token;
    if (token) url.searchParams.set('token', token);
    status.textContent = t('Loading…');
    const track = await fetchCues(url.pathname + url.search).catch(() => undefined);
    if (chosen !== language.value) return;
    const cues = track?.cues ?? [];
    const each = Math.ceil(cues.length / maxRows);
    rows = cues.flatMap((cue, i) =>
      i % each
        ? []
        : [
            rowOf(
              cue.start,
              cues
                .slice(i, i + each)
                .map(plainOf)
                .join(' '),
            ),
          ],
    );
    list.lang = chosen;
    filter();
    retry.hidden = track !== undefined;
    if (!track) status.textContent = t('The captions could not be loaded.');
  }

  function filter() {
    const words = folded(search.value);
    shown = rows.filter(row => row.words.includes(words));
    list.replaceChildren(...shown.map(row => row.item));
    status.textContent = !shown.length ? t('Nothing found') : words ? t('{0} found|{0} found', shown.length) : '';
    makeTabStop(shown[0]);
    follow();
  }

  /** The list is one stop for the Tab key; the arrow keys move within it. */
  function makeTabStop(row?: Row) {
    for (const button of list.querySelectorAll<HTMLElement>('[tabindex="0"]')) button.tabIndex = -1;
    if (row) row.button.tabIndex = 0;
  }

  function follow() {
    const now = (videoOfPage()?.currentTime ?? 0) + 0.01; // a seek can end just before its target
    const row = rows.findLast(row => row.start <= now);
    if (row === current) return;
    current?.button.removeAttribute('aria-current');
    current = row;
    row?.button.setAttribute('aria-current', 'true');
    if (!row?.item.isConnected || performance.now() - movedAt < stayFor) return;
    list.scrollTop = row.item.offsetTop - list.clientHeight / 3; // scrollIntoView would move the page too
    if (!list.matches(':focus-within')) makeTabStop(row);
  }

  /** The reader can choose another language, until the captions change again. */
  function followCaptions(): boolean {
    const video = videoOfPage();
    const wanted = video && shownIn(video)?.language;
    if (!wanted || wanted === captionLanguage) return false;
    captionLanguage = wanted;
    const offered = [...language.options].map(({ value }) => ({ language: value }));
    language.value = inLanguage(offered, [wanted])?.language ?? language.value;
    return true;
  }

  list.addEventListener('keydown', event => {
    const at = shown.findIndex(row => row.button === event.target);
    const row = shown[{ ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: shown.length - 1 }[event.key] ?? -1];
    if (!row) return;
    event.preventDefault();
    makeTabStop(row);
    row.button.focus();
  });
  for (const type of ['wheel', 'touchmove', 'pointerdown', 'keydown']) {
    list.addEventListener(
      type,
      () => {
        movedAt = performance.now();
      },
      { passive: true },
    );
  }
  for (const type of ['timeupdate', 'seeking']) document.addEventListener(type, follow, { capture: true });
  list.onclick = () => {
    movedAt = -stayFor;
  };
  search.oninput = filter;
  search.onkeydown = event => {
    if (event.key === 'Enter') shown[0]?.button.click();
  };
  language.onchange = load;
  retry.onclick = load;
  document.addEventListener('captionschange', () => root.isConnected && followCaptions() && load());
  followCaptions();
  load();
}
