import { t } from './texts.js';

// An open dialog covers everything else.
const region = () => document.querySelector('dialog[open]') ?? document.querySelector('.toasts');

/**
 * Shows a short message, and has it read aloud. An error stays until it is closed.
 * @param undo Takes back what the message reports.
 */
export function toast(text, isError = false, undo = undefined) {
  const element = Object.assign(document.createElement('p'), { className: `toast${isError ? ' bad' : ''}`, textContent: text });
  if (isError || region().matches('dialog')) element.role = 'alert'; // a dialog is no live region
  if (undo || isError) {
    const button = Object.assign(document.createElement('button'), { type: 'button', textContent: undo ? t('Undo') : t('Close') });
    button.onclick = () => {
      element.remove();
      undo?.();
    };
    element.append(button);
  }
  region().append(element);
  if (!isError) end(element, undo ? 12000 : 5000);
}

/** Removes a message, but not while the visitor is at it. */
function end(element, after) {
  setTimeout(() => (element.matches(':hover, :focus-within') ? end(element, 2000) : element.remove()), after);
}

/** Has a text read aloud without showing it. */
export function announce(text) {
  const element = Object.assign(document.createElement('p'), { className: 'visually-hidden', textContent: text });
  region()?.append(element);
  setTimeout(() => element.remove(), 4000);
}
