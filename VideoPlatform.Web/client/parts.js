// Keeps parts of a page current: fetches the page again, and changes what differs in the parts marked data-refresh. What the visitor does
// there stays: focus, typed text, opened details, a playing video.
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
    change(part, fresh);
    readable(part);
    const player = part.querySelector('script[src]');
    if (player) import(player.src).then(({ start }) => start());
  }
  dispatchEvent(new Event('refreshed'));
  return true;
}

const keyOf = node => node.dataset?.key || node.id;
const isElement = node => node.nodeType === Node.ELEMENT_NODE;
const sameKind = one => other => other.localName === one.localName && keyOf(other) === keyOf(one);

/**
 * Maps each fresh element to the old one that becomes it: the next with the same tag, and the same data-key or id. If there are now more or
 * fewer of that kind, the class must be the same too.
 */
function pair(olds, freshes) {
  const pairs = new Map(), left = new Set(olds);
  for (const wanted of freshes) {
    const candidates = olds.filter(sameKind(wanted));
    const isInOrder = keyOf(wanted) || candidates.length === freshes.filter(sameKind(wanted)).length;
    const found = candidates.find(one => left.has(one) && (isInOrder || one.classList.value === wanted.classList.value));
    if (left.delete(found)) pairs.set(wanted, found);
  }
  return pairs;
}

/** Makes an element like a fresh one. Its children stay the same elements when others are added, removed or moved. */
function change(old, fresh) {
  // A player gets the fresh one, because it can have another source.
  if (old.matches('media-controller')) old.dispatchEvent(new CustomEvent('fresh', { detail: fresh }));
  // Scripts have changed them: a player, the progress of a video, the end of a list that was continued.
  if (old.matches('media-controller, [data-video] progress') || (old.isLong && old.localName === 'a')) return;
  for (const { name } of [...old.attributes]) if (!fresh.hasAttribute(name) && name !== 'open') old.removeAttribute(name);
  for (const { name, value } of fresh.attributes) {
    const known = old.getAttribute(name);
    if (known === value || name === 'open') continue;
    // The same picture, with another token.
    if (old.localName === 'img' && name === 'src' && known?.split('?')[0] === value.split('?')[0]) continue;
    old.setAttribute(name, value);
  }
  const pairs = pair([...old.children], [...fresh.children]);
  const stays = new Set(pairs.values());
  const children = [...old.children];
  // Of a list that was continued (paging.js), the answer has the first rows alone. The others stay.
  const end = old.isLong ? Math.max(0, children.findLastIndex(child => stays.has(child))) : children.length;
  for (const [index, child] of children.entries()) if (!stays.has(child) && (index < end || !keyOf(child))) child.remove();
  let at = old.firstChild;
  for (const wanted of [...fresh.childNodes]) {
    const found = isElement(wanted) ? pairs.get(wanted) : at?.nodeName === wanted.nodeName && at;
    if (!found) {
      old.insertBefore(document.importNode(wanted, true), at);
      continue;
    }
    // An element that is moved loses the focus, so the nodes before it make way.
    while (at !== found && (!isElement(at) || found.contains(document.activeElement))) {
      const passed = at;
      at = at.nextSibling;
      old.append(passed);
    }
    if (found === at) at = at.nextSibling;
    else old.insertBefore(found, at);
    if (isElement(found)) change(found, wanted);
    else if (found.data !== wanted.data) found.data = wanted.data;
  }
  while (at) {
    const rest = at.nextSibling;
    if (!old.isLong || !keyOf(at)) at.remove();
    at = rest;
  }
}
