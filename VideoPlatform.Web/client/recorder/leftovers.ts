// Sends what an earlier page has left of the signed-in account's recordings, and clears it when the account signs out.
import { ask } from '../ask.js';
import { t } from '../texts.js';
import { Backlog, type Recording, storedRecordings } from './backlog.ts';
import { type Outcome, Sender } from './sender.ts';
import { clearTabs, run, wakeTabs, withLock } from './senders.ts';
import { type Tus, tusOfSession } from './tus.ts';

const signedIn = () => document.body.dataset.account ?? '';

const recordingsOf = async (account: string) => (await storedRecordings()).filter(each => each.account === account);

const keptOf = async (account: string) => (await recordingsOf(account)).filter(each => each.state !== 'discarded');

/** @param offer Returns what the notice about a saved recording offers. */
export async function sendLeftovers(tus = tusOfSession(signedIn()), offer: (saved: Recording) => Node = linkTo): Promise<void> {
  if (!navigator.locks) return; // without HTTPS, nothing was recorded
  wakeTabs();
  for (const { id } of (await recordingsOf(tus.account)).filter(each => each.isOfLaunch || !tus.isLaunch)) {
    void withLock(id, async () => {
      const recording = (await recordingsOf(tus.account)).find(each => each.id === id); // the lock's last holder has changed it
      if (recording) await send(recording, tus, offer);
    });
  }
}

async function send(recording: Recording, tus: Tus, offer: (saved: Recording) => Node): Promise<void> {
  if (recording.state === 'recording') Object.assign(recording, { state: 'stopped', isInterrupted: true });
  const sender = new Sender(new Backlog(recording), tus);
  const notice = Object.assign(document.createElement('p'), { className: 'notice warn leftover', role: 'status' });
  const text = document.createElement('span');
  let isAsking = false;
  const discard = button(t('Discard'), async () => {
    isAsking = true;
    const isConfirmed = await asksToDiscard();
    isAsking = false;
    if (isConfirmed) await sender.discard().then(() => notice.remove());
  });
  const clear = button(t('Keep only what was uploaded'), () => sender.clear());
  const show = () => {
    const { kind, reason = '' } = sender.trouble ?? {};
    const words = `${t('“{0}” is still being uploaded from this browser.', recording.title)} ${reason}`;
    if (text.textContent !== words) text.textContent = words;
    clear.hidden = kind !== 'refusal' || recording.acknowledged === 0;
  };
  notice.append(text, clear, discard);
  if (recording.state !== 'discarded' && recording.bytes > 0) document.querySelector('main')?.prepend(notice);
  show();
  const outcome = await run(sender, show);
  if (isAsking) document.querySelector<HTMLDialogElement>('#ask')?.close(); // it is too late to discard
  if (outcome === 'discarded' || outcome === 'cleared') return notice.remove();
  text.textContent = report(recording, outcome);
  notice.replaceChildren(text, outcome === 'missing' ? '' : offer(recording));
}

function report({ title, isInterrupted }: Recording, outcome: Outcome): string {
  if (outcome === 'missing') return t('“{0}” no longer exists on the server, so its end could not be added.', title);
  if (outcome === 'limit') return t('“{0}” was saved up to the limit of your account.', title);
  return isInterrupted
    ? t('“{0}” was interrupted, and has been saved. Its last seconds can be missing.', title)
    : t('“{0}” has been saved.', title);
}

const linkTo = ({ video }: Recording) => Object.assign(document.createElement('a'), { href: `/record?video=${video}`, text: t('Watch') });

export const button = (textContent: string, onclick: () => unknown): HTMLButtonElement =>
  Object.assign(document.createElement('button'), { type: 'button', className: 'quiet', textContent, onclick });

export const asksToDiscard = (): Promise<boolean> => ask(t('Discard this recording? It cannot be brought back.'), t('Discard'));

export async function confirmSignOut(): Promise<boolean> {
  if ((await keptOf(signedIn())).length === 0) return true;
  const detail = t('Signing out deletes the part that is only in this browser. To keep it, stop the recording and wait until it is saved.');
  return await ask(t('A recording is not completely uploaded. Sign out anyway?'), t('Sign out'), detail);
}

export async function clearAfterSignOut(): Promise<void> {
  await clearTabs(signedIn());
  await Promise.all((await keptOf(signedIn())).map(recording => new Backlog(recording).remove()));
}
