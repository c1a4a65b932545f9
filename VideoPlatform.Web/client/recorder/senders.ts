// Runs this page's senders. A Web Lock gives each recording to one tab, and passes it on when that tab is closed or killed.
import type { Outcome, Sender } from './sender.ts';

const running = new Set<Sender>();
const tabs = new BroadcastChannel('recordings');

export const withLock = <T>(id: string, work: () => Promise<T>): Promise<T> =>
  navigator.locks.request(`recording ${id}`, work) as Promise<T>;

export async function run(sender: Sender, onChange: () => void): Promise<Outcome> {
  running.add(sender);
  return await sender.run(onChange).finally(() => running.delete(sender));
}

/** Tells all tabs that a login may have returned. */
export const wakeTabs = (): void => tabs.postMessage({});

/** Makes all tabs give up an account's recordings. Those that were discarded must still be deleted on the server. */
export async function clearTabs(account: string): Promise<void> {
  tabs.postMessage({ cleared: account });
  await clear(account);
}

async function clear(account: string): Promise<void> {
  const own = [...running].filter(({ backlog: { recording } }) => recording.account === account && recording.state !== 'discarded');
  await Promise.all(own.map(sender => sender.clear()));
}

function wake(): void {
  for (const sender of running) sender.wake();
}

tabs.onmessage = ({ data }) => (data.cleared ? clear(data.cleared) : wake());
addEventListener('online', wake);
document.addEventListener('visibilitychange', wake);
