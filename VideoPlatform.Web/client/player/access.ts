// Stops a video whose viewer has lost access. The buffer and the browser's cache could otherwise play it to its end.
import type { Token } from './token.ts';

/** Access must end within a minute, and the servers need a part of that. */
const checkEvery = 15_000;
const timeout = 10_000;

/** Returns undefined during an outage, which must not stop the video. */
async function isAllowed(address: string): Promise<boolean | undefined> {
  const response = await fetch(address, { method: 'HEAD', cache: 'no-store', signal: AbortSignal.timeout(timeout) }).catch(() => undefined);
  return response?.ok || response?.status === 404 ? response.ok : undefined;
}

/** Sends the player `accessended` and `accessrestored`, and checks early on `accessdoubted`. */
export function access(player: HTMLElement, video: HTMLVideoElement, token: Token): void {
  let isChecking = false;
  let hasEnded = false;

  async function decide(): Promise<void> {
    let allowed = await isAllowed(token.putInto(video.src));
    if (allowed && !hasEnded) return;
    if (allowed === false) {
      // The token may only have expired, or the viewer may have access in another way.
      const renewal = await token.renew();
      if (!renewal) return;
      allowed = renewal.source ? await isAllowed(renewal.source) : false;
    }
    if (allowed === undefined) return;
    hasEnded = !allowed;
    player.dispatchEvent(new Event(allowed ? 'accessrestored' : 'accessended'));
  }

  function check(): void {
    if (isChecking || !player.dataset.token) return;
    isChecking = true;
    void decide().finally(() => {
      isChecking = false;
    });
  }

  const timer = setInterval(() => {
    if (!player.isConnected) clearInterval(timer);
    else if (!hasEnded && !(video.paused && document.hidden)) check();
  }, checkEvery);
  player.addEventListener('accessdoubted', check);
}
