import { t } from './texts.js';

const units = [n => t('{0} B', n), n => t('{0} kB', n), n => t('{0} MB', n), n => t('{0} GB', n), n => t('{0} TB', n)];

/** Returns "1.2 GB". */
export function size(bytes) {
  const unit = bytes < 1000 ? 0 : Math.min(units.length - 1, Math.floor(Math.log10(bytes) / 3));
  const count = bytes / 1000 ** unit;
  const digits = count < 10 && unit > 1 ? 1 : 0;
  return units[unit](count.toLocaleString(document.documentElement.lang, { minimumFractionDigits: digits, maximumFractionDigits: digits }));
}

/** Returns "40 s", "12 min" or "3 h 5 min". */
export function span(seconds) {
  const minutes = Math.round(seconds / 60);
  if (seconds < 90) return t('{0} s', Math.ceil(seconds));
  return minutes < 90 ? t('{0} min', minutes) : t('{0} h {1} min', Math.floor(minutes / 60), minutes % 60);
}
