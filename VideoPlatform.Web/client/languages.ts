// The secret of a link is in the address's fragment. Browsers do not send it, but carry that of a form's action over the redirect.
const opened = location.hash;
const picker = document.querySelector<HTMLFormElement>('form.languages');
picker?.addEventListener('submit', () => (picker.action = `/web/language${location.hash || opened}`));

export {};
