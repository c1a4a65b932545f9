// Finds what the person who records must know now, and gets their attention while they look at another window.
import { t } from '../texts.js';
import { Gaps } from './gaps.ts';
import type { Preview } from './preview.ts';
import type { Take } from './take.ts';

/** @param isCertain False if it can be intended, so that no tone should spoil the recording. */
type Warning = { key: string; text: string; isCertain?: boolean };

/** -60 dBFS. The noise of a quiet room is louder, because the microphone is not filtered. */
const silentPeak = 0.001;
const silenceSeconds = 5;
const frozenSeconds = 5;

/** Slides stand still for long. */
const stillScreenSeconds = 60;
const limitSeconds = 300;
const networkSeconds = 5;
const chimeAfterSeconds = 5;

export class Warnings {
  readonly #shown = new Map<string, { element: HTMLElement; since: number }>();
  readonly #chimed = new Set<string>();
  readonly #gaps = new Gaps();
  #heardAt = 0;
  #connectedAt = 0;

  /** @param signIn Says how the login returns. */
  constructor(
    readonly list: HTMLElement,
    readonly preview: Preview,
    readonly signIn: string,
  ) {}

  get isEmpty(): boolean {
    return this.#shown.size === 0;
  }

  hear(peak: number): void {
    if (peak > silentPeak || !this.preview.isReady || !this.preview.expectsSound) this.#heardAt = performance.now();
  }

  update(take: Take | undefined): void {
    const current = [...this.#ofInputs(take), ...(take ? this.#ofTake(take) : [])];
    for (const [key, { element }] of this.#shown) {
      if (current.some(each => each.key === key)) continue;
      element.remove();
      this.#shown.delete(key);
    }
    if (!take) this.#chimed.clear();
    for (const { key, text, isCertain = true } of current) {
      const shown = this.#shown.get(key) ?? this.#add(key);
      if (shown.element.textContent !== text) shown.element.textContent = text;
      const isUnseen = take?.phase === 'recording' && !document.hasFocus() && secondsSince(shown.since) > chimeAfterSeconds;
      if (!isUnseen || !isCertain || this.#chimed.has(key)) continue;
      this.#chimed.add(key);
      this.preview.sound?.chime();
    }
  }

  #add(key: string) {
    const shown = { element: Object.assign(document.createElement('p'), { className: 'notice warn' }), since: performance.now() };
    shown.element.dataset.warning = key;
    this.list.append(shown.element);
    this.#shown.set(key, shown);
    return shown;
  }

  *#ofInputs(take: Take | undefined): Generator<Warning> {
    const { failures, isReady, picture, sound, source } = this.preview;
    for (const [key, text] of failures) yield { key, text };
    if (!isReady) this.#heardAt = performance.now();
    if (!isReady) return;
    sound?.wake();
    if (secondsSince(this.#heardAt) > silenceSeconds && !failures.has('microphone')) {
      const text = sound?.isRunning
        ? t('No sound is arriving. Check that the microphone is switched on, or choose another one.')
        : t('The browser cannot measure the sound. Plug in speakers or headphones, and make a short test recording.');
      yield { key: 'silence', text };
    }
    if (this.#gaps.areNoticeable(take?.phase === 'recording' && this.preview.expectsSound ? sound?.seconds : undefined))
      yield { key: 'gaps', text: t('The sound has gaps, because the computer is too busy. Close other programs.') };
    const camera = source === 'camera' ? picture.main : picture.corner;
    if (camera.stillSeconds() > frozenSeconds)
      yield { key: 'frozen', text: t('The picture of the camera is frozen. Check the camera, or choose another one.') };
    if (take?.phase === 'recording' && source !== 'camera' && picture.main.stillSeconds() > stillScreenSeconds) {
      const text = t('The shared screen has not changed for a minute. If it should have, check that the shared window is not minimised.');
      yield { key: 'still', text, isCertain: false };
    }
  }

  *#ofTake({ phase, secondsLeft, stalledSeconds, sender: { trouble, backlog } }: Take): Generator<Warning> {
    if (stalledSeconds > frozenSeconds)
      yield { key: 'stalled', text: t('The browser has stopped delivering the recording. Show this tab, and close other programs.') };
    if (phase !== 'saving' && secondsLeft < limitSeconds) {
      const minutes = Math.max(1, Math.ceil(secondsLeft / 60));
      yield { key: 'limit', text: t('Your account reaches its limit within {0} min. The recording then ends and is kept.', minutes) };
    }
    if (backlog.isFailing)
      yield { key: 'storage', text: t('This browser cannot store the recording. Keep this tab open until it is saved.') };
    if (trouble?.kind !== 'network') this.#connectedAt = performance.now();
    const kept = t('The recording is kept in this browser meanwhile.');
    if (secondsSince(this.#connectedAt) > networkSeconds)
      yield { key: 'network', text: `${t('No connection.')} ${kept}`, isCertain: false };
    if (trouble?.kind === 'login') yield { key: 'login', text: `${this.signIn} ${kept}`, isCertain: false };
    if (trouble?.kind === 'refusal') yield { key: 'refusal', text: `${trouble.reason} ${kept}`, isCertain: false };
  }
}

const secondsSince = (time: number) => (performance.now() - time) / 1000;
