// Shows a form's time in the visitor's zone. The server writes and reads UTC, so that the form also works without scripts.
const minutes = (time: number | string) => new Date(time).toISOString().slice(0, 16);
const timesIn = (part: ParentNode) => part.querySelectorAll<HTMLInputElement>('input[data-utc]');

function localOf({ dataset: { utc } }: HTMLInputElement): string {
  const time = new Date(`${utc}Z`);
  return utc ? minutes(time.getTime() - time.getTimezoneOffset() * 60_000) : '';
}

export function showLocalTimes(part: ParentNode): void {
  for (const input of timesIn(part)) input.defaultValue = localOf(input);
  for (const zone of part.querySelectorAll('[data-zone]')) zone.textContent = Intl.DateTimeFormat().resolvedOptions().timeZone;
}

document.addEventListener('formdata', event => {
  for (const input of timesIn(event.target as HTMLFormElement)) {
    // An untouched time is not converted back: when the clocks go back, an hour occurs twice.
    const utc = input.value === localOf(input) ? input.dataset.utc : input.value && minutes(input.value);
    (event as FormDataEvent).formData.set(input.name, utc ?? '');
  }
});
