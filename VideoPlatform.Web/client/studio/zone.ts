// Shows a form's time in the visitor's zone. The server writes and reads UTC, so that the form also works without scripts.
const zone = document.querySelector('[data-zone]') as HTMLElement;
const input = zone.closest('label')?.querySelector('input') as HTMLInputElement;
const minutes = (time: number | string) => new Date(time).toISOString().slice(0, 16);

zone.textContent = Intl.DateTimeFormat().resolvedOptions().timeZone;
if (input.defaultValue) {
  const time = new Date(`${input.defaultValue}Z`);
  input.value = minutes(time.getTime() - time.getTimezoneOffset() * 60_000);
}
input.form?.addEventListener('formdata', ({ formData }) => input.value && formData.set(input.name, minutes(input.value)));

export {};

document.getElementById('zones')?.append(...Intl.supportedValuesOf('timeZone').map(name => new Option(name)));
