// What every page has: forms that answer in place, parts that stay current, small conveniences. Every page works without it.
import { ask } from './ask.js';
import './beside.ts';
import './captions/elements.ts';
import { closeDialogOf } from './dialogs.ts';
import { forgetDraft } from './drafts.ts';
import { save } from './edits/save.ts';
import { showGiven } from './given.ts';
import './languages.ts';
import { refresh, watchParts, watchVideos } from './live.js';
import { more, renew, restart, watchEnds } from './paging.js';
import { forgetPositions } from './positions.ts';
import { post } from './post.js';
import { hasRecorded } from './recorder/database.ts';
import './reorder.ts';
import { chooseAll, chooseNone, chosen, countChosen } from './selection.ts';
import './sideways.ts';
import './sign-in.ts';
import { t } from './texts.js';
import { readable } from './times.js';
import { toast } from './toast.js';

const byId = id => document.getElementById(id);
const leftovers = async () => (await hasRecorded()) && import('./recorder/leftovers.ts').catch(() => false);

document.addEventListener('submit', async event => {
  const { target: form, submitter } = event;
  if (form.matches('[data-filters]')) return filter(event);
  if (!form.matches('[data-action]')) return;
  event.preventDefault();
  if (form.ariaBusy === 'true') return; // a disabled button would lose the focus
  countChosen(); // browsers restore ticks without an event
  if (!(await isConfirmed(form, submitter))) return;
  const recordings = form.matches('[action="/web/sign-out"]') && (await leftovers());
  if (recordings && !(await recordings.confirmSignOut())) return;
  form.ariaBusy = 'true';
  complain(form);
  const data = new FormData(form, submitter);
  const sent = new FormData(form); // a conflict changes the data
  try {
    const answer = await save(form.getAttribute('action'), data, form);
    if (recordings) await recordings.clearAfterSignOut();
    forgetDraft(form, sent);
    closeDialogOf(form);
    if (form.matches('[data-forgets-positions]')) forgetPositions();
    if (form.dataset.answer === 'copy') showGiven(answer, form);
    else if (answer.to) return location.assign(answer.to);
    else toast(answer.message, false, submitter?.dataset.undo && (() => undo(form, data, submitter.dataset.undo)));
    form.querySelectorAll('input[type=password]').forEach(input => (input.value = ''));
    await show(form);
  } catch (failure) {
    complain(form, failure.message);
  } finally {
    form.ariaBusy = null;
  }
});

/** Asks the form's question, if it has one, with the server's preview of what would happen. */
async function isConfirmed(form, submitter) {
  const question = submitter?.dataset.confirm || form.dataset.confirm;
  const preview = submitter?.dataset.preview ?? form.dataset.preview;
  if (!question) return true;
  form.ariaBusy = 'true';
  const detail = preview && (await post(preview, new FormData(form)).catch(failure => failure)).message;
  form.ariaBusy = null;
  return ask(question, submitter?.dataset.yes ?? submitter?.textContent.trim(), detail);
}

/** Shows the effect of a form that was posted. */
async function show(form) {
  const part = form.closest('[data-refresh]');
  const around = form.closest('dialog[open]') ?? part;
  const rows = chosen().map(input => input.closest('[data-key]'));
  if (form.id === 'chosen') rows.forEach(row => (row.querySelector('input[name=ids]').checked = false));
  // A form that edits something follows what is stored by itself, and keeps what was typed meanwhile (drafts.ts).
  if ((await refresh()) && part && !form.querySelector('[name^="was."]')) form.reset();
  if (form.id === 'chosen') await renew(rows);
  countChosen();
  // The row with the focus was removed.
  if (part && !form.isConnected) around.querySelector('a[href], button, input:not([type=hidden])')?.focus();
}

async function undo(form, data, action) {
  data.set('action', action);
  try {
    toast((await post(form.getAttribute('action'), data)).message);
    await refresh();
  } catch (failure) {
    toast(failure.message, true);
  }
}

/** Says what is wrong: below the fields if there are some, so that it stays while they are corrected. */
function complain(form, message) {
  form.querySelector(':scope > [role=alert]')?.remove();
  if (!message) return;
  if (form.matches('.inline-form') || !form.querySelector('input:not([type=hidden]), textarea')) return toast(message, true);
  const box = Object.assign(document.createElement('p'), { className: 'problem refusal', role: 'alert' });
  form.append(box);
  box.textContent = message;
  box.scrollIntoView({ block: 'nearest' });
}

let query = location.search;

// Filters are part of the address. Only the list is fetched, so that the focus stays where it is.
async function filter(event) {
  event.preventDefault();
  query = `?${new URLSearchParams([...new FormData(event.target)].filter(([, value]) => value))}`;
  history.pushState(null, '', query);
  restart();
  const address = location.href;
  if (!(await refresh()) && location.href === address) location.reload();
}

addEventListener('popstate', () => document.querySelector('[data-filters]') && location.search !== query && location.reload());

document.addEventListener('change', event => {
  if (event.target.closest('[data-filters]')) event.target.form.requestSubmit();
  if (event.target.name === 'ids') countChosen();
});

document.addEventListener('click', async event => {
  const target = event.target.closest('[data-copy],[data-copy-kept],[data-reveal],[data-theme-switch],[data-choose],a[data-more]');
  if (!target) return;
  if (target.dataset.copy !== undefined) await copy(target.dataset.copy);
  if (target.dataset.copyKept !== undefined) await copy(byId('keep').querySelector('textarea').value);
  if (target.dataset.reveal !== undefined) {
    const input = target.parentElement.querySelector('input');
    input.type = input.type === 'password' ? 'text' : 'password';
    target.textContent = input.type === 'password' ? t('Show') : t('Hide');
  }
  if (target.dataset.themeSwitch !== undefined) switchTheme();
  if (target.dataset.choose === 'all') await chooseAll(target.form);
  if (target.dataset.choose === 'none') chooseNone();
  if (target.dataset.more) {
    event.preventDefault();
    await more(target);
  }
});

async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch { // without TLS there is no clipboard but on this machine
    const area = Object.assign(document.createElement('textarea'), { value: text });
    (document.querySelector('dialog[open]') ?? document.body).append(area);
    area.select();
    document.execCommand('copy');
    area.remove();
  }
  toast(t('Copied.'));
}

function switchTheme() {
  const root = document.documentElement;
  const isDark = root.dataset.theme ? root.dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  root.dataset.theme = isDark ? 'light' : 'dark';
  localStorage.setItem('theme', root.dataset.theme);
}

// A storyboard's pictures run while the pointer is on a poster, or the focus on its title.
async function preview(thumb, until, end) {
  if (!thumb || thumb.matches('.plays') || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
  const { play } = await import('./storyboard.js');
  play(thumb, until, end);
}

document.addEventListener('pointerover', event => {
  const thumb = event.pointerType === 'mouse' && event.target.closest('[data-storyboard]');
  if (thumb) preview(thumb, thumb, 'pointerleave');
});
document.addEventListener('focusin', event => {
  const card = event.target.matches('.card a') && event.target.closest('.card');
  if (card) preview(card.querySelector('[data-storyboard]'), card, 'focusout');
});

readable(document);
watchVideos();
watchParts();
watchEnds();
addEventListener('refreshed', () => {
  watchEnds();
  countChosen();
});
if (document.querySelector('[data-chart]')) import('./chart.js');
if (document.querySelector('a[href$="?tab=edit"], [data-editing]')) import('./editing.ts');
if (document.querySelector('[data-whip]')) import('./studio/panel.ts');
if (document.querySelector('[data-recorder]')) import('./recorder/start.ts');
if (document.querySelector('form.sign-out')) leftovers().then(recordings => recordings && recordings.sendLeftovers());
if (byId('zones')) import('./studio/zone.ts');
if (document.querySelector('[data-lti]')) import('./lti/start.ts');
if (document.querySelector('[data-live-status]')) import('./audience.ts');
if (document.querySelector('[data-link]')) import('./link.ts');
if (document.querySelector('[data-add-members]')) import('./groups.ts');
if (document.querySelector('.site-preview')) import('./site-preview.ts');
if (document.querySelector('[data-shared]')) import('./shared.ts');
if (document.querySelector('[data-full-quality]')) import('./full-quality.ts');
if (document.querySelector('[data-reports]')) import('./progress.ts');
if (document.querySelector('[data-unfinished]')) import('./unfinished.ts');
if (document.querySelector('.entries')) import('./playlist.ts').then(({ preparePlaylists }) => preparePlaylists());
document.querySelectorAll('.toast:not(.bad)').forEach(element => setTimeout(() => element.remove(), 6000));
