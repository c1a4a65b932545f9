// A timer that keeps its rate in a hidden tab. There, browsers run the page's own timers once a second, and no animation frames.

/** The worker waits for each tick to be handled, so that ticks cannot pile up behind a busy page. */
const ticking = `onmessage = ({ data: period }) => setTimeout(() => postMessage(0), period - ((performance.now() + 1) % period) + 1)`;

export function tickEvery(periodMs: number, tick: () => void): void {
  const worker = new Worker(URL.createObjectURL(new Blob([ticking], { type: 'text/javascript' })));
  worker.onmessage = () => {
    worker.postMessage(periodMs);
    tick();
  };
  worker.postMessage(periodMs);
}
