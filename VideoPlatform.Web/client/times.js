import { showLocalTimes } from './edits/local-times.ts';

const units = [['day', 86400], ['hour', 3600], ['minute', 60]];
const relative = new Intl.RelativeTimeFormat(document.documentElement.lang, { numeric: 'auto' });
const absolute = new Intl.DateTimeFormat(document.documentElement.lang, { dateStyle: 'medium', timeStyle: 'short' });
const languages = new Intl.DisplayNames(document.documentElement.lang, { type: 'language' });

function nameOf(tag) {
  try {
    return `${languages.of(new Intl.Locale(tag).baseName)} (${tag})`;
  } catch { // Intl refuses some tags of BCP 47
    return tag;
  }
}

/** Writes the times below an element in the visitor's zone: "5 minutes ago", and after a week the date. Names its languages. */
export function readable(element) {
  showLocalTimes(element);
  for (const name of element.querySelectorAll('[data-language-name]')) name.textContent = nameOf(name.dataset.languageName);
  for (const time of element.querySelectorAll('time[datetime]')) {
    const at = new Date(time.dateTime);
    const seconds = (at - Date.now()) / 1000;
    const [unit, size] = units.find(([, size]) => Math.abs(seconds) >= size) ?? ['second', 1];
    time.title = absolute.format(at);
    time.textContent = Math.abs(seconds) > 7 * 86400 || 'exact' in time.dataset ? time.title : relative.format(Math.round(seconds / size), unit);
  }
}
