import type { Draft } from './draft.ts';
import type { Playhead } from './playhead.ts';
import type { View } from './view.ts';

/** What the parts of the editor share. */
export type Editing = {
  root: HTMLElement;
  draft: Draft;
  playhead: Playhead;
  view: View;
  /** Ends when the editor leaves the page. */
  signal: AbortSignal;
};

export const make = (tag: string, className: string, textContent = '') =>
  Object.assign(document.createElement(tag), { className, textContent });

/** A live region is read again whenever its text is set. */
export function say(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

/** Returns a function whose calls are joined until the next frame of the screen. */
export function oncePerFrame(draw: () => void): () => void {
  let isDue = false;
  return () => {
    if (isDue) return;
    isDue = true;
    requestAnimationFrame(() => {
      isDue = false;
      draw();
    });
  };
}
