// Loads the transcript, the editor and the list of languages when they appear: with the page, in a tab, or behind a share link.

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
define('language-choice', () => import('./language.ts'));
