// What FormDialog and ActionMenu need beyond the browser's own dialogs and popovers.

if (!('command' in HTMLButtonElement.prototype)) {
  document.addEventListener('click', ({ target }) => {
    const button = (target as Element).closest('[commandfor]');
    const dialog = document.getElementById(button?.getAttribute('commandfor') ?? '') as HTMLDialogElement | null;
    if (button?.getAttribute('command') === 'close') dialog?.close();
    else dialog?.showModal();
  });
}

// Before a question opens, so that the focus returns to the menu's button afterwards.
document.addEventListener(
  'click',
  ({ target }) => (target as Element).closest('.menu :is(a, button)')?.closest<HTMLElement>('.menu')?.hidePopover?.(),
  true,
);

document.querySelector<HTMLDialogElement>('.form-dialog[data-opened]')?.showModal();

/** Call it once a form has been saved, and before its message is shown. */
export function closeDialogOf(form: Element): void {
  form.closest<HTMLDialogElement>('.form-dialog:not([data-stays-open])')?.close();
}
