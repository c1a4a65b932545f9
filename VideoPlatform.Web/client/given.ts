// Shows a key or a link that a form has made, and that cannot be read again.
import { t } from './texts.js';

interface Given {
  message: string;
  title?: string;
  note?: string;
}

/** The response or the form's data-given-title and data-given-note say what it is. */
export function showGiven({ message, title, note }: Given, form: HTMLFormElement): void {
  const dialog = document.getElementById('keep') as HTMLDialogElement;
  dialog.querySelector('h2')?.replaceChildren(title ?? form.dataset.givenTitle ?? t('Copy this now'));
  dialog.querySelector('#keep-note')?.replaceChildren(note ?? form.dataset.givenNote ?? '');
  Object.assign(dialog.querySelector('textarea') as HTMLTextAreaElement, { value: message, rows: message.includes('\n') ? 10 : 4 });
  dialog.showModal();
}
