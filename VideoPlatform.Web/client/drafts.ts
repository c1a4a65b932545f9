// Keeps what was typed into a form with data-draft while another tab of the page is open, and asks before the page is left with it.
// A form that edits something has a hidden field was.NAME with each stored value (ActionForm.razor). A refresh renews it, so a draft
// remembers the value that its author started from.
import { ask } from './ask.js';
import { t } from './texts.js';

type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

/** An element with data-guarded. Its changes are not in fields and cannot be kept, so opening another tab asks first too. */
export type Editor = HTMLElement & { hasChanges?: () => boolean };

const changedEditor = () => [...document.querySelectorAll<Editor>('[data-guarded]')].find(editor => editor.hasChanges?.());

type Change = { value: string; was?: string; isText: boolean };

/** The changes of each form, by its action and the field's name. Other fields keep following what is stored. */
const drafts = new Map<string, Map<string, Change>>();

const left = `drafts:${document.body.dataset.account}:${location.pathname}`;

const fieldsOf = (form: HTMLFormElement) =>
  [...form.elements].filter((field): field is Field => field.matches('input:not([type=hidden], [type=file]), textarea, select'));
const storedOf = (field: Field) => field.form?.elements.namedItem(`was.${field.name}`) as HTMLInputElement | null;
const defaultOf = (field: HTMLSelectElement) => (field.querySelector<HTMLOptionElement>('[selected]') ?? field.options[0])?.value ?? '';
const isChoice = (field: Field): field is HTMLInputElement & { type: 'radio' | 'checkbox' } => ['radio', 'checkbox'].includes(field.type);
const draftOf = (field: Field) => (isChoice(field) && !field.checked ? '' : field.value);

function isChanged(field: Field): boolean {
  if (field instanceof HTMLSelectElement) return field.value !== defaultOf(field);
  if (!isChoice(field)) return field.value !== field.defaultValue;
  return field.checked !== field.defaultChecked && (field.checked || field.type === 'checkbox');
}

function keep(form: HTMLFormElement, changed = fieldsOf(form).filter(isChanged)): void {
  const changeOf = (field: Field): Change => ({
    value: draftOf(field),
    was: drafts.get(form.action)?.get(field.name)?.was ?? storedOf(field)?.value,
    isText: !isChoice(field) && !(field instanceof HTMLSelectElement),
  });
  if (changed.length) drafts.set(form.action, new Map(changed.map(field => [field.name, changeOf(field)])));
  else drafts.delete(form.action);
  mark(form);
}

/** A field that was once touched no longer follows its default by itself, and its old value would be saved as a change. */
function follow(field: Field): void {
  if (isChoice(field)) field.checked = field.defaultChecked;
  else if (isChanged(field)) field.value = field instanceof HTMLSelectElement ? defaultOf(field) : field.defaultValue;
}

function restore(form: HTMLFormElement): void {
  for (const field of fieldsOf(form)) {
    const value = drafts.get(form.action)?.get(field.name)?.value;
    if (value === undefined) {
      if (storedOf(field)) follow(field);
    } else if (isChoice(field)) field.checked = field.value === value;
    else if (field.value !== value) field.value = value; // setting it would move the caret
  }
  // A change that is stored by now is none. Otherwise going back to the value before it would not be saved.
  const changes = drafts.get(form.action);
  const differing = fieldsOf(form).filter(isChanged);
  for (const { name } of fieldsOf(form).filter(storedOf)) if (!differing.some(field => field.name === name)) changes?.delete(name);
  if (changes?.size === 0) drafts.delete(form.action);
  mark(form);
}

const restoreAll = () => document.querySelectorAll<HTMLFormElement>('form[data-draft]').forEach(restore);

/** What was sent is no longer a change, even if the page cannot be refreshed. What was entered since then still is. */
function settle(form: HTMLFormElement, sent: FormData): void {
  const shown = new FormData(form);
  const later: Field[] = [];
  for (const field of fieldsOf(form)) {
    const stored = storedOf(field);
    if (!stored) continue;
    stored.value = `${sent.get(field.name) ?? ''}`;
    if (shown.get(field.name) !== sent.get(field.name)) {
      if (!isChoice(field) || field.type === 'checkbox' || field.checked) later.push(field);
    } else if (field instanceof HTMLSelectElement) for (const option of field.options) option.defaultSelected = option.selected;
    else if (isChoice(field)) field.defaultChecked = field.checked;
    else field.defaultValue = field.value;
    Object.assign(form.closest('[data-refresh]') ?? {}, { source: undefined }); // parts.js must not take the part for current
  }
  if (later.length > 0) keep(form, later);
}

/** Typed text comes back with the browser's Back. A choice does not: the page must not choose an audience for the visitor. */
function leave(): void {
  const texts = [...drafts]
    .map(([action, changes]) => [action, [...changes].filter(([, { isText, was }]) => isText && was !== undefined)] as const)
    .filter(([, changes]) => changes.length > 0);
  try {
    if (texts.length > 0) sessionStorage.setItem(left, JSON.stringify(texts));
    else sessionStorage.removeItem(left);
  } catch {} // a sandboxed frame has no storage
}

function comeBack(): void {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  try {
    const texts: [string, [string, Change][]][] = JSON.parse(sessionStorage.getItem(left) ?? '[]');
    if (visit?.type === 'back_forward') for (const [action, changes] of texts) drafts.set(action, new Map(changes));
  } catch {}
  if (drafts.size > 0) restoreAll();
}

/** The style sheet shows this text. */
function mark(form: HTMLFormElement): void {
  form.dataset.draft = drafts.has(form.action) ? t('Not saved yet') : '';
}

/** Call it when a form was accepted. One that resets or deletes something ends the drafts of that thing too. */
export function forgetDraft(form: HTMLFormElement, sent = new FormData(form)): void {
  if (drafts.delete(form.action)) mark(form);
  settle(form, sent);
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
  const form = target instanceof HTMLFormElement ? target : (target as Field).form; // a script that sets fields tells their form
  if (form?.matches('[data-draft]')) keep(form);
});
document.addEventListener('formdata', event => {
  for (const [name, { was }] of drafts.get((event.target as HTMLFormElement).action) ?? []) {
    if (was !== undefined) (event as FormDataEvent).formData.set(`was.${name}`, was);
  }
});
addEventListener('refreshed', restoreAll);
addEventListener('pagehide', leave);
addEventListener('beforeunload', event => (drafts.size > 0 || changedEditor()) && event.preventDefault());
comeBack();
