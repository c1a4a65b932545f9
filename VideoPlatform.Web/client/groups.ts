// Sends a list of addresses, and shows what became of each line.
import { forgetDraft } from './drafts.ts';
import { refresh } from './live.js';
import { post } from './post.js';

type Result = { text: string; outcome: string; invalid: boolean };

const find = <T extends HTMLElement>(selector: string) => document.querySelector(`[data-add-members] ${selector}`) as T;
const form = find<HTMLFormElement>('form');
const details = find<HTMLDetailsElement>('details');

function rowOf({ text, outcome, invalid }: Result) {
  const row = document.createElement('li');
  row.append(
    Object.assign(document.createElement('div'), { textContent: text }),
    Object.assign(document.createElement('span'), { textContent: outcome, className: invalid ? 'chip bad' : 'chip' }),
  );
  return row;
}

function show(textContent: string, className: string, results: Result[]) {
  Object.assign(find('[role=status]'), { textContent, className });
  find('ul').replaceChildren(...results.map(rowOf));
  details.hidden = results.length === 0;
  details.open = results.some(result => result.invalid);
}

form.addEventListener('submit', async event => {
  event.preventDefault();
  event.stopPropagation(); // the handler of all forms would show only the totals
  if (form.ariaBusy === 'true') return;
  form.ariaBusy = 'true';
  try {
    const { message, results } = await post(form.action, new FormData(form));
    show(message, '', results);
    find<HTMLInputElement>('[type=file]').value = '';
    // Text with mistakes stays, to be corrected and sent again.
    if (!details.open) form.reset();
    forgetDraft(form);
    await refresh();
  } catch (failure) {
    show((failure as Error).message, 'problem', []);
  } finally {
    form.ariaBusy = null;
  }
});
