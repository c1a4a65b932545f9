// Notices that the audio mix has fallen behind. After a stall, browsers keep the samples that came meanwhile, and stay late for good.

/** The mix's clock advances in blocks, so only the least of several readings tells how far it is behind. */
const readings = 10;

/** With blocks this long, as of wireless headphones, even that varies by up to a frame. */
const [longBlockSeconds, frameMs] = [0.05, 33];

/** Catching up drops samples, so it waits for a break in the speech. A delay that viewers would notice waits only for a while. */
const [minLagMs, noticedLagMs, maxWaitMs] = [20, 60, 5000];
const quietPeak = 0.03;

export class Lag {
  readonly #recent: number[] = [];
  #least = Number.POSITIVE_INFINITY;
  #unnoticedAt = 0;

  /** Returns whether to catch up now. Call it for every frame. */
  isDue(mix: AudioContext, peak: number): boolean {
    const now = performance.now();
    if (this.#recent.push(now - 1000 * mix.currentTime) > readings) this.#recent.shift();
    const behind = Math.min(...this.#recent);
    this.#least = Math.min(this.#least, behind);
    const lagMs = behind - this.#least - (mix.baseLatency >= longBlockSeconds ? frameMs : 0);
    if (lagMs < noticedLagMs) this.#unnoticedAt = now;
    return lagMs >= minLagMs && (peak < quietPeak || now - this.#unnoticedAt > maxWaitMs);
  }
}
