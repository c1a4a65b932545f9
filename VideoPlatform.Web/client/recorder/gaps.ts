// Notices that sound is being lost. The mix's clock stands still while the computer is too busy, and what is said then is not recorded.

const [windowMs, maxLostMs] = [30_000, 1000];

/** A reading right after a stall can be stale, so only the least of several counts. */
const readings = 3;

export class Gaps {
  #recent: { at: number; behind: number }[] = [];

  /** Call it about once a second, with the mix's time while it is recorded, and otherwise without. */
  areNoticeable(mixSeconds: number | undefined): boolean {
    if (mixSeconds === undefined) {
      this.#recent = [];
      return false;
    }
    const at = performance.now();
    this.#recent = [...this.#recent.filter(each => at - each.at < windowMs), { at, behind: at - 1000 * mixSeconds }];
    const behind = this.#recent.map(each => each.behind);
    return Math.min(...behind.slice(-readings)) - Math.min(...behind) > maxLostMs;
  }
}
