// Lists continue by themselves when their end comes near: the rows of the next page are added. Without scripts there is a link.
import { watchVideos } from './live.js';
import { pageAt } from './page.js';
import { t } from './texts.js';
import { readable } from './times.js';
import { announce, toast } from './toast.js';

const ends = new IntersectionObserver(entries => entries.forEach(({ isIntersecting, target }) => isIntersecting && more(target)), {
  rootMargin: '800px',
});

/** Watches for the ends of the page's lists. Can be repeated after the page has changed. */
export const watchEnds = () => document.querySelectorAll('a[data-more]').forEach(link => ends.observe(link));

async function rowsOf(address, selector) {
  const page = await pageAt(address);
  if (!page) return;
  const rows = [...(page.querySelector(selector)?.children ?? [])].map(row => Object.assign(document.importNode(row, true), { page: address }));
  rows.forEach(readable);
  return { rows, next: page.querySelector('a[data-more]')?.href };
}

/** Adds the next page's rows to the list that the link belongs to. Resolves to true if it has. */
export const more = link => (link.adding ??= add(link).finally(() => (link.adding = undefined)));

async function add(link) {
  link.ariaBusy = 'true';
  const address = link.href;
  const found = await rowsOf(address, link.dataset.more);
  link.ariaBusy = null;
  ends.unobserve(link);
  if (link.href !== address) return watchEnds(); // another list was asked for meanwhile
  if (!found) return void toast(t('The next page could not be loaded. Try again.'), true);
  const list = document.querySelector(link.dataset.more);
  const known = new Set([...list.children].map(row => row.dataset.key));
  const rows = found.rows.filter(row => !row.dataset.key || !known.has(row.dataset.key));
  list.append(...rows);
  list.isLong = link.isLong = true; // a refresh of the page, which has the first rows alone, leaves the others
  announce(t('{0} more|{0} more', rows.length));
  watchVideos();
  link.hidden = !found.next;
  if (!found.next) return true;
  link.href = found.next;
  ends.observe(link); // calls back again if the end is still near
  return true;
}

/** Brings rows up to date that were added. */
export async function renew(rows) {
  const selector = document.querySelector('a[data-more]')?.dataset.more;
  for (const address of new Set(rows.map(row => row.page).filter(Boolean))) {
    const found = await rowsOf(address, selector);
    const list = document.querySelector(selector);
    const fresh = new Map(found?.rows.map(row => [row.dataset.key, row]));
    for (const row of found ? [...list.children].filter(row => row.page === address) : []) {
      const same = fresh.get(row.dataset.key);
      if (same) row.replaceWith(same);
      else row.remove();
    }
  }
}

/** Begins the lists of the page again, because they will have other rows. */
export function restart() {
  for (const link of document.querySelectorAll('a[data-more]')) {
    link.isLong = link.hidden = false;
    const list = document.querySelector(link.dataset.more);
    if (list) list.isLong = false;
  }
}

// Back from a video that stood far down in the list, the page begins with the rows around it.
document.addEventListener('click', event => {
  const row = event.target.closest('a[href]')?.closest('[data-key]');
  const isHere = event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey;
  if (row?.page && isHere) history.replaceState(null, '', row.page);
});
