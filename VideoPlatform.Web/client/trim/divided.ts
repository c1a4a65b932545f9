// Shows the captions at the cuts, because a cue can say what is cut off.
import { t } from '../texts.js';
import type { Edit } from './edit.ts';
import { make } from './parts.ts';
import { shortTimeOf } from './times.ts';

type DividedCue = { language: string; start: number; text: string; shown: boolean };

const waitMs = 300;
let latest: ReturnType<typeof setTimeout> | undefined;

function lineOf({ language, start, text, shown }: DividedCue): string {
  const where = `${shortTimeOf(start)}, ${language}`;
  return shown
    ? t('A cut divides this caption ({0}). Viewers read all of it: {1}', where, text)
    : t('A cut divides this caption ({0}). Little of it remains, so it is hidden: {1}', where, text);
}

async function linesAt(address: string): Promise<string[] | undefined> {
  try {
    const { cues }: { cues: DividedCue[] } = await (await fetch(address, { headers: { Accept: 'application/json' } })).json();
    return cues.map(lineOf);
  } catch {
    return undefined;
  }
}

/** Lines that stay are left alone, so that a screen reader says only the new ones. */
function show(list: HTMLElement, lines: string[]): void {
  for (const old of [...list.children]) if (!lines.includes(old.textContent ?? '')) old.remove();
  for (const [index, line] of lines.entries()) {
    if (list.children[index]?.textContent !== line) list.insertBefore(make('p', 'notice', line), list.children[index] ?? null);
  }
  while (list.children.length > lines.length) list.lastElementChild?.remove();
  list.tabIndex = list.scrollHeight > list.clientHeight ? 0 : -1; // for scrolling with keys
}

/** Waits until the changes rest. After a failure, the next call asks again. */
export function showDividedCues({ start, end, cuts }: Edit, fileSeconds: number): void {
  const list = document.querySelector<HTMLElement>('.divided-cues');
  const query = `start=${start}${end < fileSeconds ? `&end=${end}` : ''}&cuts=${cuts.map(cut => `${cut.start}-${cut.end}`).join()}`;
  if (!list || list.dataset.query === query) return;
  list.dataset.query = query;
  clearTimeout(latest);
  const timer = setTimeout(async () => {
    const found = await linesAt(`${list.dataset.address}?${query}`);
    if (timer !== latest) return;
    if (!found) list.dataset.query = '';
    show(list, found ?? [t('The captions at the cuts could not be loaded.')]);
  }, waitMs);
  latest = timer;
}
