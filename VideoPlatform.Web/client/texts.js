// An English page loads no translations.
const { texts = {}, plurals } = globalThis.translations ?? {};
const numbers = new Intl.NumberFormat(document.documentElement.lang || 'en');

function formOf(english, count) {
  const forms = texts[english];
  if (!forms) return english.split('|').at(count === 1 ? 0 : -1);
  return forms[plurals[count < 100 ? count : 100 + (count % 100)]] ?? forms.at(-1);
}

/**
 * Returns a text in the language of the page. Its key is the English text, in which {0} stands for the first value.
 * If that is a count, the key has both forms: "{0} video|{0} videos".
 */
export const t = (english, ...values) =>
  formOf(english, values[0]).replace(/\{(\d)\}/g, (_, i) => (typeof values[i] === 'number' ? numbers.format(values[i]) : values[i]));

/** Translates an error that a script got from the API. It stays English if the web client is unavailable. */
export async function translated(text) {
  if (!text || !plurals) return text;
  return await fetch(`/web/translation?${new URLSearchParams({ text })}`, { signal: AbortSignal.timeout(5000) })
    .then(response => (response.ok ? response.json() : text))
    .catch(() => text);
}
