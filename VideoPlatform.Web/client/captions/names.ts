const variants = ['sdh', 'cc', 'forced'];

/** Reads the language from the parts of a file name: en, pt_BR, eng, English, or en and sdh. */
export function languageOf(parts: string[]): string | undefined {
  const names = new Intl.DisplayNames('en', { type: 'language', fallback: 'none' });
  const words = parts.map(part => part.toLowerCase().replaceAll('_', '-'));
  const variant = words.find(word => variants.includes(word));
  const word = words.findLast(word => word !== variant) ?? '';
  const letters = [...'abcdefghijklmnopqrstuvwxyz'];
  const isTag = /^[a-z]{2,3}(-[a-z]{4})?(-([a-z]{2}|\d{3}))?$/.test(word) && names.of(word);
  const tag = isTag ? word : letters.flatMap(a => letters.map(b => a + b)).find(code => names.of(code)?.toLowerCase() === word);
  return tag && Intl.getCanonicalLocales(tag)[0] + (variant ? `-x-${variant}` : '');
}
