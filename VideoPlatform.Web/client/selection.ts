// The selected videos of the library, the upload page or a playlist's picker.
import { more } from './paging.js';
import { t } from './texts.js';
import { toast } from './toast.js';

/** The server reads 1,024 fields of a form. */
const maxSelected = 1000;

/** A page costs three of the ten API requests that an account has each second. */
const pauseMilliseconds = 350;

const boxes = () => [...document.querySelectorAll<HTMLInputElement>('[type=checkbox][name=ids]:enabled')];
const nextPage = () => document.querySelector<HTMLAnchorElement>('a[data-more]:not([hidden])');

export const chosen = () => boxes().filter(box => box.checked);

/** Shows their number, and makes the buttons ask before a deletion, and before several videos get an audience. */
export function countChosen(): void {
  const [form, count] = [document.getElementById('chosen'), chosen().length];
  form?.querySelector('output')?.replaceChildren(t('{0} selected|{0} selected', count));
  for (const button of form?.querySelectorAll<HTMLElement>('[data-audience]') ?? []) {
    button.dataset.confirm =
      count > 1 ? `${t('Change who can watch {0} video?|Change who can watch {0} videos?', count)} ${button.dataset.audience}` : '';
  }
  form?.querySelector('[value=delete]')?.setAttribute('data-confirm', t('Delete {0} video?|Delete {0} videos?', count));
}

export function chooseNone(): void {
  for (const box of boxes()) box.checked = false;
  countChosen();
}

/** Loads the rest of the list first. The selection stays as it is if that fails, or if the list is too long. */
export async function chooseAll(form: HTMLFormElement): Promise<void> {
  if (form.ariaBusy === 'true') return;
  const [address, isTooLong] = [location.href, () => Math.max(Number(form.dataset.total ?? 0), boxes().length) > maxSelected];
  form.ariaBusy = 'true';
  try {
    for (let link = nextPage(); link && !isTooLong(); link = nextPage()) {
      form.querySelector('output')?.replaceChildren(t('{0} loaded|{0} loaded', boxes().length));
      const [isLoaded] = await Promise.all([more(link), new Promise(resolve => setTimeout(resolve, pauseMilliseconds))]);
      if (!isLoaded || location.href !== address) return;
    }
    if (isTooLong()) toast(t('At most {0} videos can be selected. Narrow the list with a filter.', maxSelected), true);
    else for (const box of boxes()) box.checked = true;
  } finally {
    form.ariaBusy = null;
    countChosen();
  }
}

let lastClicked: string | undefined;

// With Shift, the videos between this click and the previous one follow it.
document.addEventListener('click', ({ target, shiftKey }) => {
  if (!(target instanceof HTMLInputElement) || target.name !== 'ids') return;
  const all = boxes();
  const [from, to] = [all.findIndex(box => box.value === lastClicked), all.indexOf(target)];
  if (shiftKey && from >= 0) for (const box of all.slice(Math.min(from, to), Math.max(from, to) + 1)) box.checked = target.checked;
  lastClicked = target.value;
});

// "Add to playlist" closes when its form was accepted.
document.addEventListener('reset', ({ target }) => {
  const panel = (target as Element).querySelector('.playlist-choice')?.closest('details');
  if (!panel?.open) return;
  panel.open = false;
  panel.querySelector('summary')?.focus();
});
