// Loads the transcript and the editor when they appear: with the page, in a tab, or behind a share link.
import { languageOf } from './names.ts';

function define(name: string, load: () => Promise<{ start(root: HTMLElement): void }>): void {
  customElements.define(
    name,
    class extends HTMLElement {
      #started?: Promise<void>;
      connectedCallback() {
        this.#started ??= load().then(({ start }) => start(this));
      }
    },
  );
}

define('video-transcript', () => import('./transcript.ts'));
define('caption-editor', () => import('./editor.ts'));

document.addEventListener('change', ({ target }) => {
  if (!(target instanceof HTMLInputElement) || !target.files?.length) return;
  const field = target.closest('[data-caption-form]')?.querySelector<HTMLInputElement>('[name=language]');
  if (field) field.value = languageOf(target.files[0].name.split('.').slice(1, -1)) ?? field.value;
});
