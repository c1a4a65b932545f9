// The recorder's controls. Each element with data-in is shown in the phases that it lists.
import { t } from '../texts.js';
import { tickEvery } from './clock.ts';
import { asksToDiscard } from './leftovers.ts';
import { framesPerSecond } from './picture.ts';
import { Preview } from './preview.ts';
import type { Outcome } from './sender.ts';
import { type Ending, Take } from './take.ts';
import type { Tus } from './tus.ts';
import { Warnings } from './warnings.ts';

/** What differs between the site's page and the window of a learning platform. */
export type Place = { tus: Tus; signIn: string; saved(video: string, ending?: Ending): void };

const countdownSeconds = 3;

/** The recording is stopped this long before a limit, so that all of it fits. */
const marginSeconds = 3;

/** If the browser can neither store nor send, the recording ends before the tab runs out of memory. */
const maxBytesInMemory = 200_000_000;

export class Panel {
  readonly #preview: Preview;
  readonly #warnings: Warnings;
  readonly #pageTitle = document.title;
  #take?: Take;
  #startsAt = 0;
  #checkedAt = 0;
  #shownPhase = '';
  #wakeLock?: Promise<WakeLockSentinel | undefined>;

  constructor(
    readonly root: HTMLElement,
    readonly place: Place,
  ) {
    this.#preview = new Preview(root, () => this.#check());
    this.#warnings = new Warnings(this.#part('warnings'), this.#preview, place.signIn);
    const actions: Record<string, () => unknown> = {
      preview: () => this.#preview.open(),
      start: () => this.#begin(),
      cancel: () => this.#discard(''),
      pause: () => this.#take?.pause(),
      resume: () => this.#take?.resume(),
      stop: () => this.#take?.stop(),
      clear: () => this.#take?.sender.clear(),
      discard: async () => (await asksToDiscard()) && this.#discard(t('The recording was discarded.')),
    };
    root.addEventListener('click', ({ target }) => actions[(target as Element).closest<HTMLElement>('[data-do]')?.dataset.do ?? '']?.());
    addEventListener('beforeunload', event => this.#take && event.preventDefault());
    document.addEventListener('visibilitychange', () => this.#keepAwake());
    tickEvery(1000 / framesPerSecond, () => this.#tick());
    this.#show();
  }

  #part<T extends HTMLElement>(name: string): T {
    return this.root.querySelector(`[data-part=${name}]`) as T;
  }

  #write(part: string, text: string): void {
    if (this.#part(part).textContent !== text) this.#part(part).textContent = text;
  }

  #begin(): void {
    if (this.#take || !this.#preview.isReady) return;
    const now = new Date().toLocaleString(document.documentElement.lang, { dateStyle: 'medium', timeStyle: 'short' });
    const title = this.#part<HTMLInputElement>('title').value.replace(/\s+/g, ' ').trim() || t('Recording of {0}', now);
    const take = new Take(title, this.place.tus, () => this.#check());
    [this.#take, this.#startsAt] = [take, performance.now() + countdownSeconds * 1000];
    void take.outcome.then(outcome => this.#take === take && this.#finish(take, outcome));
    this.#keepAwake();
    this.#show();
  }

  async #discard(message: string): Promise<void> {
    const take = this.#take;
    this.#take = undefined;
    await take?.discard();
    const isLater = message && take?.sender.trouble && take.sender.backlog.recording.uploads.length > 0;
    this.#rest(isLater ? `${message} ${t('What was uploaded is deleted as soon as this browser reaches the server.')}` : message);
  }

  #finish(take: Take, outcome: Outcome): void {
    const { video, isInterrupted } = take.sender.backlog.recording;
    const ending = outcome === 'limit' ? 'limit' : isInterrupted ? 'browser' : take.ending;
    this.#take = undefined;
    this.#preview.close();
    document.querySelector<HTMLDialogElement>('#ask')?.close(); // it is too late to discard
    if (outcome === 'cleared') this.#rest(t('The recording has ended. What was uploaded becomes a video in your library.'));
    else if (outcome === 'missing') this.#rest(t('The recording has ended, because its video was deleted.'));
    else if (outcome === 'discarded' || !video) this.#rest(t('Nothing was recorded. Try again.'));
    else {
      this.#rest(t('Saved.'));
      this.place.saved(video, ending);
    }
  }

  #rest(message: string): void {
    this.#keepAwake();
    this.#check();
    if (message) this.#write('status', message);
  }

  /** A phone that turns its screen off stops its camera. The browser releases the lock whenever the page is hidden. */
  #keepAwake(): void {
    void this.#wakeLock?.then(lock => lock?.release());
    this.#wakeLock = this.#take && !document.hidden ? navigator.wakeLock?.request('screen').catch(() => undefined) : undefined;
  }

  #tick(): void {
    if (this.#preview.isReady) {
      this.#preview.picture.draw();
      const peak = this.#preview.sound?.peak() ?? 0;
      this.#warnings.hear(peak);
      void this.#preview.sound?.keepUp(peak);
      const meter = this.#part<HTMLMeterElement>('level');
      meter.value = Math.max(peak > 0 ? 1 + Math.log10(peak) / 3 : 0, meter.value - 0.05); // 60 dB, falling slowly
    }
    if (this.#take?.phase === 'countdown') this.#count(this.#take);
    if (performance.now() - this.#checkedAt < 1000) return;
    this.#checkedAt = performance.now();
    this.#warnings.update(this.#take);
    this.#check();
  }

  #count(take: Take): void {
    const left = Math.ceil((this.#startsAt - performance.now()) / 1000);
    this.#write('countdown', `${Math.max(1, left)}`);
    if (take.sender.trouble?.kind === 'refusal')
      void this.#discard('').then(() => this.#write('status', take.sender.trouble?.reason ?? ''));
    else if (left <= 0) this.#start(take);
  }

  #start(take: Take): void {
    try {
      take.start(this.#preview.picture, this.#preview.sound);
    } catch {
      take.stop('browser');
    }
  }

  /** Ends the recording if it cannot go on. */
  #check(): void {
    const take = this.#take;
    if (take && take.phase !== 'saving') {
      if (!this.#preview.isReady && !this.#preview.isOpening) take.stop('source');
      else if (take.secondsLeft < marginSeconds) take.stop('limit');
      else if (take.sender.backlog.bytesInMemory > maxBytesInMemory) take.stop('browser');
    }
    if (take?.phase === 'saving' && this.#preview.isOpen) this.#preview.close();
    this.#show();
  }

  #show(): void {
    const take = this.#take;
    const phase = take?.phase ?? (this.#preview.isReady ? 'preview' : 'setup');
    const { bytes = 0, acknowledged = 0 } = take?.sender.backlog.recording ?? {};
    const time = new Date(1000 * (take?.seconds ?? 0))
      .toISOString()
      .slice(11, 19)
      .replace(/^0(0:0?)?/, '');
    this.#write('time', time);
    this.#part<HTMLProgressElement>('uploaded').value = acknowledged / (bytes || 1);
    this.#part('clear').hidden = phase !== 'saving' || take?.sender.trouble?.kind !== 'refusal' || acknowledged === 0;
    this.#part('tab-sound').hidden = !this.#preview.inputs.screenAudio;
    this.root.dataset.source = this.#preview.source;
    const sign = this.#warnings.isEmpty ? { recording: '●', paused: '❚❚' }[phase as string] : '⚠';
    document.title = take && sign ? `${sign} ${time} · ${this.#pageTitle}` : this.#pageTitle;
    if (phase !== this.#shownPhase) this.#enter(phase);
  }

  #enter(phase: string): void {
    const hadFocus = this.#part('actions').contains(document.activeElement);
    this.root.dataset.phase = this.#shownPhase = phase;
    for (const element of this.root.querySelectorAll<HTMLElement>('[data-in]')) element.hidden = !element.dataset.in?.includes(phase);
    for (const field of this.root.querySelectorAll('input')) field.disabled = this.#take !== undefined;
    if (hadFocus) this.#part('actions').querySelector<HTMLElement>('button:not([hidden], .danger)')?.focus();
    const status: Record<string, string> = {
      preview: t('Only you see this preview.'),
      countdown: t('The recording starts in three seconds.'),
      recording: t('Recording.'),
      paused: t('Paused. Nothing is recorded.'),
      saving: t('Saving the recording…'),
    };
    this.#write('status', status[phase] ?? '');
  }
}
