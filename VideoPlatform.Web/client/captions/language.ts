// Sorts a list of languages by their names in the page's language, and selects the one that a caption file's name ends with.
import { pair } from './names.ts';
import { partOf } from './page.ts';

export function start(root: HTMLElement): void {
  const list = partOf<HTMLSelectElement>(root, 'select');
  const code = partOf<HTMLInputElement>(root, 'input');
  const named = [...list.querySelectorAll<HTMLOptionElement>('[data-language-name]')];
  const { compare } = new Intl.Collator(document.documentElement.lang);
  const chosen = list.value;
  list.options[0].after(...named.sort((one, other) => compare(one.text, other.text)));
  list.value = chosen;

  root.closest('[data-caption-form]')?.addEventListener('change', async ({ target }) => {
    if (!(target instanceof HTMLInputElement) || !target.files?.length) return;
    const before = `${list.value} ${code.value}`;
    const [found] = await pair([target.files[0].name]).catch(() => []);
    const language = found?.language;
    if (!language || `${list.value} ${code.value}` !== before) return;
    const isListed = named.some(({ value }) => value === language);
    list.value = isListed ? language : 'other';
    if (!isListed) code.value = language;
  });
}
