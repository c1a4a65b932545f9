import { t } from './texts.js';

const dialog = document.getElementById('ask');

/** Asks before something that cannot be taken back. The button that goes on repeats what it will do. */
export async function ask(question, action = '') {
  dialog.querySelector('#ask-text').textContent = question;
  // Other languages can begin with a word that keeps its capital.
  const label = document.documentElement.lang === 'en' ? action.charAt(0).toLowerCase() + action.slice(1) : action;
  // Translators: the value is the label of a button, with its capital.
  dialog.querySelector('[value=yes]').textContent = action ? t('Yes, {0}', label) : t('Yes');
  dialog.returnValue = '';
  dialog.showModal();
  await new Promise(resolve => dialog.addEventListener('close', resolve, { once: true }));
  return dialog.returnValue === 'yes';
}
