// Keeps parts of a page current: fetches the page again, and changes what differs in the parts marked data-refresh. What the visitor does
// there stays: focus, typed text, opened details, a playing video.
import { morph } from './morph.ts';
import { pageAt } from './page.js';
import { readable } from './times.js';

const parts = () => document.querySelectorAll('[data-refresh]');

// Every answer has another form token, and the old ones stay valid.
const sourceOf = part => part.outerHTML.replace(/(name="__RequestVerificationToken" value=")[^"]*/g, '$1');

let current, next;

// Before scripts change them.
for (const part of parts()) part.source = sourceOf(part);

/**
 * Brings the parts up to date. Returns whether the page could be fetched. A call while another one runs causes one more, because the page
 * that is on its way may be older than the change.
 */
export function refresh() {
  if (!current) return (current = load().catch(() => false).finally(() => (current = undefined)));
  return (next ??= current.then(() => {
    next = undefined;
    return refresh();
  }));
}

async function load() {
  const address = location.href;
  const page = await pageAt(address);
  if (!page || address !== location.href) return false; // the next event tries again, or another tab was opened
  for (const part of parts()) {
    const fresh = page.querySelector(`[data-refresh="${part.dataset.refresh}"]`);
    if (!fresh || part.source === sourceOf(fresh)) continue;
    part.source = sourceOf(fresh);
    morph(part, fresh);
    readable(part);
    const player = part.querySelector('script[src]');
    if (player) import(player.src).then(({ start }) => start());
  }
  dispatchEvent(new Event('refreshed'));
  return true;
}
