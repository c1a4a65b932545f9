// Shows whom a class list names, lets the manager choose its columns, and adds these people when that is confirmed.
import { closeDialogOf } from './dialogs.ts';
import { forgetDraft } from './drafts.ts';
import { refresh } from './live.js';
import { post } from './post.js';
import { t } from './texts.js';
import { toast } from './toast.js';

type Result = { text: string; note: string; outcome: string; invalid: boolean };
type Choice = { name: string; value: string; options: { value: string; text: string }[] };

const form = document.querySelector('[data-add-members]') as HTMLFormElement;
const find = <T extends HTMLElement>(selector: string) => form.querySelector(selector) as T;
const add = find<HTMLButtonElement>('[data-add]');
const selects = [...form.querySelectorAll<HTMLSelectElement>('[data-choices] select')];

/** Counts the changes of the list and its columns. A preview of an earlier one must not be confirmed. */
let revision = 0;

function rowOf({ text, note, outcome, invalid }: Result) {
  const row = document.createElement('li');
  const person = Object.assign(document.createElement('div'), { textContent: text });
  person.append(Object.assign(document.createElement('small'), { textContent: note }));
  row.append(person);
  if (outcome)
    row.append(Object.assign(document.createElement('span'), { textContent: outcome, className: invalid ? 'chip bad' : 'chip' }));
  return row;
}

function show(textContent: string, className = '', results: Result[] = [], confirmation = '') {
  Object.assign(find('[role=status]'), { textContent, className });
  find('ul').replaceChildren(...results.map(rowOf));
  find('ul').hidden = results.length === 0;
  Object.assign(add, { textContent: confirmation, hidden: !confirmation });
  find('[data-check]').classList.toggle('quiet', !add.hidden);
}

/** The only column with addresses needs no choice. Its hidden field is still sent. */
const isObvious = ({ name, value, options }: Choice) => name === 'column' && Boolean(value) && options.length === 2;

function offer(choices: Choice[]) {
  for (const select of selects) {
    const choice = choices.find(each => each.name === select.name);
    select.replaceChildren(...(choice?.options ?? []).map(({ text, value }) => new Option(text, value, false, value === choice?.value)));
    (select.parentElement as HTMLElement).hidden = !choice || (isObvious(choice) && select !== document.activeElement);
  }
  find('[data-choices]').hidden = selects.every(select => select.parentElement?.hidden);
  form.dispatchEvent(new Event('input', { bubbles: true })); // otherwise the draft would bring back the earlier choices
}

async function check() {
  const asked = ++revision;
  show(t('Reading the list…'), 'quiet-text');
  try {
    const { message, isRefused, results, choices, confirmation } = await post(form.action, new FormData(form));
    if (asked !== revision) return;
    offer(choices);
    show(message, isRefused ? 'problem' : '', results, confirmation);
  } catch (failure) {
    if (asked === revision) show((failure as Error).message, 'problem');
  }
}

async function confirm() {
  form.ariaBusy = 'true';
  try {
    const { message, results } = await post(add.formAction, new FormData(form));
    offer([]);
    find<HTMLInputElement>('[type=file]').value = '';
    if (results.some((result: Result) => result.invalid)) {
      // Text with mistakes stays, to be corrected and sent again.
      show(message, '', results);
      find('[data-check]').focus();
    } else {
      show('');
      form.reset();
      closeDialogOf(form);
      toast(message);
    }
    forgetDraft(form);
    await refresh();
  } catch (failure) {
    Object.assign(find('[role=status]'), { textContent: (failure as Error).message, className: 'problem' });
  } finally {
    form.ariaBusy = null;
  }
}

form.addEventListener('input', ({ target }) => {
  const { name } = target as HTMLInputElement;
  if (name === 'addresses' || name === 'file') {
    revision++;
    offer([]);
    show('');
  } else if (selects.includes(target as HTMLSelectElement)) {
    if (name === 'sheet') for (const select of selects.slice(1)) select.replaceChildren();
    void check();
  }
});

form.addEventListener('submit', event => {
  event.preventDefault();
  event.stopPropagation(); // the handler of all forms would show only the totals
  if (form.ariaBusy !== 'true') void (event.submitter === add ? confirm() : check());
});
