// The part of the file that the timeline shows.
import { clamp, type Span } from './edit.ts';

const minSeconds = 2;
const tickSeconds = [0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 28_800];

/** Sends `change` when it moves. */
export class View extends EventTarget implements Span {
  start = 0;
  seconds: number;

  constructor(readonly fileSeconds: number) {
    super();
    this.seconds = fileSeconds;
  }

  get end(): number {
    return this.start + this.seconds;
  }

  get isWhole(): boolean {
    return this.seconds >= this.fileSeconds;
  }

  get isClosest(): boolean {
    return this.seconds <= minSeconds;
  }

  /** Returns 0 at its left edge, and 1 at its right one. */
  shareOf(time: number): number {
    return (time - this.start) / this.seconds;
  }

  has(time: number): boolean {
    return time >= this.start - 0.001 && time <= this.end + 0.001;
  }

  moveTo(start: number, seconds = this.seconds): void {
    const allowed = clamp(start, 0, this.fileSeconds - seconds);
    if (allowed === this.start && seconds === this.seconds) return;
    [this.start, this.seconds] = [allowed, seconds];
    this.dispatchEvent(new Event('change'));
  }

  /** Keeps a time where it is on the screen, or puts it in the middle if it was not visible. */
  zoom(factor: number, around: number): void {
    const seconds = Math.min(this.fileSeconds, Math.max(minSeconds, this.seconds / factor));
    this.moveTo(around - (this.has(around) ? this.shareOf(around) : 0.5) * seconds, seconds);
  }

  /** Moves as little as possible to show a time, which suits a drag. */
  reach(time: number): void {
    this.moveTo(clamp(this.start, time - this.seconds, time));
  }

  /** Shows a time with what follows it, unless it is visible. */
  reveal(time: number): void {
    if (!this.has(time)) this.moveTo(time - this.seconds / 4);
  }

  /** Returns round times for the ruler. */
  ticks(maxCount: number): number[] {
    const step = tickSeconds.find(seconds => this.seconds / seconds <= maxCount) ?? this.seconds;
    const first = Math.ceil(this.start / step);
    return Array.from({ length: Math.ceil(this.end / step) - first }, (_, i) => (first + i) * step);
  }
}
