// Asks which of two changes to keep. Edits/ConflictPage.razor does the same without scripts.
import { t } from '../texts.js';

export interface Conflict {
  label: string;
  mine: { text: string };
  theirs: { text: string };
}

function make(tag: string, values: object, ...children: (Node | string)[]): HTMLElement {
  const element = Object.assign(document.createElement(tag), values);
  element.append(...children);
  return element;
}

function choiceOf(name: string, value: string, whose: string, text: string): HTMLElement {
  const shown = make('span', {}, make('strong', {}, whose), ' ', make('span', { dir: 'auto' }, text || t('(empty)')));
  return make('label', { className: 'choice' }, make('input', { type: 'radio', name, value, required: true }), shown);
}

/** Returns for each conflict whether the visitor's own change stays, or undefined if the visitor goes back to editing. */
export async function choose(conflicts: Conflict[]): Promise<boolean[] | undefined> {
  const form = make(
    'form',
    { method: 'dialog' },
    make('h2', {}, t('Also changed elsewhere')),
    make('p', {}, t('Another person or tab saved this while you were editing. Nothing of yours is saved yet. Choose what to keep.')),
    ...conflicts.map(({ label, mine, theirs }, index) =>
      make(
        'fieldset',
        {},
        make('legend', {}, label),
        choiceOf(`${index}`, 'mine', t('Your change'), mine.text),
        choiceOf(`${index}`, 'theirs', t('Saved meanwhile'), theirs.text),
      ),
    ),
    make(
      'div',
      { className: 'actions' },
      make('button', { type: 'button', className: 'quiet', onclick: () => dialog.close() }, t('Cancel')),
      make('button', { value: 'save' }, t('Save')),
    ),
  );
  const dialog = make('dialog', { className: 'conflicts', ariaLabel: t('Also changed elsewhere') }, form) as HTMLDialogElement;
  document.body.append(dialog);
  dialog.showModal();
  await new Promise(resolve => dialog.addEventListener('close', resolve));
  dialog.remove();
  const chosen = new FormData(form as HTMLFormElement);
  return dialog.returnValue === 'save' ? conflicts.map((_, index) => chosen.get(`${index}`) === 'mine') : undefined;
}
