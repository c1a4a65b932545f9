const units = [['day', 86400], ['hour', 3600], ['minute', 60]];
const relative = new Intl.RelativeTimeFormat(document.documentElement.lang, { numeric: 'auto' });
const absolute = new Intl.DateTimeFormat(document.documentElement.lang, { dateStyle: 'medium', timeStyle: 'short' });

/** Writes the times below an element in the visitor's zone: "5 minutes ago", and after a week the date. */
export function readable(element) {
  for (const time of element.querySelectorAll('time[datetime]')) {
    const at = new Date(time.dateTime);
    const seconds = (at - Date.now()) / 1000;
    const [unit, size] = units.find(([, size]) => Math.abs(seconds) >= size) ?? ['second', 1];
    time.title = absolute.format(at);
    time.textContent = Math.abs(seconds) > 7 * 86400 || 'exact' in time.dataset ? time.title : relative.format(Math.round(seconds / size), unit);
  }
}
