// Keeps what was typed into a form with data-draft while another tab of the page is open, and asks before the page is left with it.
import { ask } from './ask.js';
import { t } from './texts.js';

type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

/** An element with data-guarded. Its changes are not in fields and cannot be kept, so opening another tab asks first too. */
export type Editor = HTMLElement & { hasChanges?: () => boolean };

const changedEditor = () => [...document.querySelectorAll<Editor>('[data-guarded]')].find(editor => editor.hasChanges?.());

/** The changed values of each form, by its action and the field's name. Other fields keep following what is stored. */
const drafts = new Map<string, Map<string, string>>();

const fieldsOf = (form: HTMLFormElement) => [...form.querySelectorAll<Field>('input:not([type=hidden], [type=file]), textarea, select')];
const isChoice = (field: Field): field is HTMLInputElement & { type: 'radio' | 'checkbox' } => ['radio', 'checkbox'].includes(field.type);
const draftOf = (field: Field) => (isChoice(field) && !field.checked ? '' : field.value);

function isChanged(field: Field): boolean {
  if (field instanceof HTMLSelectElement)
    return field.value !== (field.querySelector<HTMLOptionElement>('[selected]') ?? field.options[0])?.value;
  if (!isChoice(field)) return field.value !== field.defaultValue;
  return field.checked !== field.defaultChecked && (field.checked || field.type === 'checkbox');
}

function keep(form: HTMLFormElement): void {
  const changed = fieldsOf(form).filter(isChanged);
  if (changed.length) drafts.set(form.action, new Map(changed.map(field => [field.name, draftOf(field)])));
  else drafts.delete(form.action);
  mark(form);
}

function restore(form: HTMLFormElement): void {
  for (const field of fieldsOf(form)) {
    const value = drafts.get(form.action)?.get(field.name);
    if (value === undefined) continue;
    if (isChoice(field)) field.checked = field.value === value;
    else if (field.value !== value) field.value = value; // setting it would move the caret
  }
  mark(form);
}

/** The style sheet shows this text. */
function mark(form: HTMLFormElement): void {
  form.dataset.draft = drafts.has(form.action) ? t('Not saved yet') : '';
}

/** Call it when a form was accepted. One that resets or deletes something ends the drafts of that thing too. */
export function forgetDraft(form: HTMLFormElement): void {
  if (drafts.delete(form.action)) mark(form);
  const ended = form.getAttribute('action')?.match(/^(.+\/)(?:reset|delete)$/)?.[1];
  for (const action of drafts.keys()) if (ended && `${action}/`.includes(ended)) drafts.delete(action);
}

async function guardTab(event: Event): Promise<void> {
  const tab = (event.target as Element).closest<HTMLElement>('[data-in-place] a, a[data-in-place]');
  const editor = tab && changedEditor();
  if (!tab || !editor) return;
  event.preventDefault();
  event.stopPropagation();
  if (!(await ask(t('Discard your corrections?'), t('Discard')))) return;
  editor.hasChanges = undefined;
  tab.click();
}

addEventListener('click', guardTab, { capture: true });
document.addEventListener('input', ({ target }) => {
  const form = (target as Element).closest<HTMLFormElement>('form[data-draft]');
  if (form) keep(form);
});
addEventListener('refreshed', () => document.querySelectorAll<HTMLFormElement>('form[data-draft]').forEach(restore));
addEventListener('beforeunload', event => (drafts.size > 0 || changedEditor()) && event.preventDefault());
