// Shows the captions at the cuts, because a cue can say what is cut off.
import { t } from '../texts.js';

type DividedCue = { language: string; text: string; shown: boolean };

const waitMs = 300;
let latest: ReturnType<typeof setTimeout> | undefined;

async function linesAt(address: string): Promise<string[]> {
  try {
    const { cues }: { cues: DividedCue[] } = await (await fetch(address, { headers: { Accept: 'application/json' } })).json();
    return cues.map(({ language, text, shown }) =>
      shown
        ? t('A cut divides this caption ({0}). Viewers read all of it: {1}', language, text)
        : t('A cut divides this caption ({0}). Little of it remains, so it is hidden: {1}', language, text),
    );
  } catch {
    return [t('The captions at the cuts could not be loaded.')];
  }
}

/** Waits until the handles rest. */
export function showDividedCues(start: number, end: number | undefined): void {
  const list = document.querySelector<HTMLElement>('.divided-cues');
  clearTimeout(latest);
  if (!list) return;
  const timer = setTimeout(async () => {
    const lines = await linesAt(`${list.dataset.address}?start=${start}${end === undefined ? '' : `&end=${end}`}`);
    if (timer !== latest) return;
    list.replaceChildren(...lines.map(textContent => Object.assign(document.createElement('p'), { className: 'notice', textContent })));
  }, waitMs);
  latest = timer;
}
