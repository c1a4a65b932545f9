// The position in the file, and the preview. The player has the served version, which lacks what was trimmed or cut before.
import { videoOfPage } from '../captions/page.ts';
import type { Draft } from './draft.ts';
import { clamp, fileTimeOf, type Span, versionTimeOf, within } from './edit.ts';

/** The frame at an end is not kept. */
export const lastFrameSeconds = 0.003;

/** A cut is skipped this early, because the next look at the player comes a frame of the screen later. */
const aheadSeconds = 0.02;

/** A paused player reports a position that differs by less than this from the one that it was given. */
const seekErrorSeconds = 0.02;

const mediaEvents = ['play', 'playing', 'pause', 'timeupdate', 'seeking', 'loadedmetadata'];

/** Sends `change` when it moves, starts or stops. */
export class Playhead extends EventTarget {
  time: number;
  skipsCuts = true;
  #frame = 0;
  #playable: Span[] = [];

  constructor(
    readonly served: Span[],
    readonly draft: Draft,
    readonly signal: AbortSignal,
  ) {
    super();
    this.time = fileTimeOf(served, videoOfPage()?.currentTime || 0);
    const plan = () => {
      this.#playable = draft.kept.flatMap(part => within(served, part));
    };
    plan();
    draft.addEventListener('change', plan);
    for (const type of mediaEvents) document.addEventListener(type, () => this.#follow(type === 'play'), { capture: true, signal });
  }

  get isPlaying(): boolean {
    return videoOfPage()?.paused === false;
  }

  /** The playhead can also stand in a part that the player does not have. The player then shows what follows that part. */
  seek(time: number): void {
    this.time = clamp(time, 0, this.draft.fileSeconds);
    const video = videoOfPage();
    if (video?.readyState) video.currentTime = versionTimeOf(this.served, this.time);
    this.dispatchEvent(new Event('change'));
  }

  /** Shows the frame at a time. */
  stopAt(time: number): void {
    if (this.isPlaying) videoOfPage()?.pause();
    this.seek(time);
  }

  play(from = this.time): void {
    this.seek(from);
    videoOfPage()
      ?.play?.()
      .catch(() => undefined); // the player reports its own failures
  }

  toggle(): void {
    if (this.isPlaying) videoOfPage()?.pause();
    else this.play();
  }

  /** Runs for each frame while the video plays, because timeupdate comes only about four times a second. */
  #follow(hasStarted = false): void {
    cancelAnimationFrame(this.#frame);
    const video = videoOfPage();
    if (!video?.readyState || this.signal.aborted) return;
    const hasMoved = Math.abs(video.currentTime - versionTimeOf(this.served, this.time)) > seekErrorSeconds;
    if (hasMoved || !video.paused) this.time = fileTimeOf(this.served, video.currentTime);
    if (!video.paused && this.skipsCuts) this.#skip(video, hasStarted);
    this.dispatchEvent(new Event('change'));
    if (!video.paused) this.#frame = requestAnimationFrame(() => this.#follow());
  }

  #skip(video: HTMLVideoElement, hasStarted: boolean): void {
    const soon = this.time + aheadSeconds * video.playbackRate;
    const [next, last] = [this.#playable.find(part => part.end > soon), this.#playable.at(-1)];
    if (next) {
      if (versionTimeOf(this.served, next.start) > video.currentTime + aheadSeconds) this.seek(next.start);
    } else if (hasStarted && last) this.seek(this.#playable[0].start);
    else if (last?.end !== this.served.at(-1)?.end) this.stopAt(last ? last.end - lastFrameSeconds : this.time);
  }
}
