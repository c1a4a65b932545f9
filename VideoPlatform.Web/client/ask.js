import { t } from './texts.js';

const dialog = document.getElementById('ask');

/** Asks before something that cannot be taken back. The button that goes on repeats what it will do. */
export async function ask(question, action = '', detail = '') {
  Object.assign(dialog.querySelector('#ask-detail'), { textContent: detail, hidden: !detail });
  dialog.querySelector('#ask-text').textContent = question;
  dialog.querySelector('[value=yes]').textContent = action || t('Yes');
  const cancels = action.toLowerCase().includes(t('Cancel').toLowerCase()); // or both buttons would say the same
  dialog.querySelector('[value=no]').textContent = cancels ? t('No') : t('Cancel');
  dialog.returnValue = '';
  dialog.showModal();
  await new Promise(resolve => dialog.addEventListener('close', resolve, { once: true }));
  return dialog.returnValue === 'yes';
}
