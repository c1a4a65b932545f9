// One recording, from its countdown until the server has it: the browser's encoder, the backlog, and the sender.
import { Backlog } from './backlog.ts';
import { encoderOf, fileExtension, sliceMs } from './encoder.ts';
import type { Picture } from './picture.ts';
import { type Outcome, Sender } from './sender.ts';
import { run, withLock } from './senders.ts';
import type { Sound } from './sound.ts';
import type { Tus } from './tus.ts';

export type Phase = 'countdown' | 'recording' | 'paused' | 'saving';

/** Why a recording has ended without Stop. */
export type Ending = 'source' | 'limit' | 'browser';

export class Take {
  readonly sender: Sender;
  readonly outcome: Promise<Outcome>;
  phase: Phase = 'countdown';
  ending?: Ending;
  #encoder?: MediaRecorder;
  #stored = Promise.resolve();
  #earlierMs = 0;
  #resumedAt = 0;
  #slicedAt = 0;

  /** Creates the upload already, so that a refusal comes before the first word. */
  constructor(
    title: string,
    tus: Tus,
    readonly onChange: () => void,
  ) {
    const [id, fileName] = [crypto.randomUUID(), `recording.${fileExtension()}`];
    const owner = { account: tus.account, isOfLaunch: tus.isLaunch };
    const backlog = new Backlog({ id, ...owner, title, fileName, state: 'recording', bytes: 0, acknowledged: 0, uploads: [] });
    this.sender = new Sender(backlog, tus);
    this.outcome = withLock(id, () => run(this.sender, onChange)).finally(() => this.stop());
  }

  get seconds(): number {
    return (this.#earlierMs + (this.phase === 'recording' ? performance.now() - this.#resumedAt : 0)) / 1000;
  }

  /** For how long the encoder has delivered nothing. */
  get stalledSeconds(): number {
    return this.phase === 'recording' ? (performance.now() - Math.max(this.#slicedAt, this.#resumedAt)) / 1000 : 0;
  }

  /** Estimates the time until the first of the server's limits. */
  get secondsLeft(): number {
    const { bytes } = this.sender.backlog.recording;
    const byBytes = bytes > 0 ? ((this.sender.maxBytes - bytes) * this.seconds) / bytes : Number.POSITIVE_INFINITY;
    return Math.min(byBytes, this.sender.maxSeconds - this.seconds);
  }

  start(picture: Picture, sound: Sound | undefined): void {
    const encoder = encoderOf(picture.capture(), sound?.capture(), picture.canvas.width * picture.canvas.height);
    encoder.ondataavailable = ({ data }) => this.#store(data);
    encoder.onstop = () => {
      for (const track of encoder.stream.getTracks()) track.stop();
      this.stop('browser'); // only after an error has the phase not changed yet
      void this.#stored.then(() => this.sender.stop());
    };
    encoder.start(sliceMs);
    this.#encoder = encoder;
    this.#enter('recording');
  }

  pause(): void {
    if (this.phase !== 'recording') return;
    this.#encoder?.pause();
    this.#encoder?.requestData();
    this.#enter('paused');
  }

  resume(): void {
    if (this.phase !== 'paused') return;
    this.#encoder?.resume();
    this.#enter('recording');
  }

  stop(ending?: Ending): void {
    if (this.phase === 'saving') return;
    this.ending = ending;
    if (!this.#encoder) void this.sender.stop();
    else if (this.#encoder.state !== 'inactive') this.#encoder.stop();
    this.#enter('saving');
  }

  async discard(): Promise<void> {
    const deleting = this.sender.discard();
    this.stop();
    await deleting;
  }

  #enter(phase: Phase): void {
    [this.#earlierMs, this.#resumedAt, this.phase] = [this.seconds * 1000, performance.now(), phase];
    this.onChange();
  }

  #store(slice: Blob): void {
    if (slice.size === 0) return;
    this.#slicedAt = performance.now();
    this.#stored = this.#stored.then(async () => {
      const bytes = await slice.arrayBuffer().catch(() => undefined);
      if (!bytes) {
        this.stop('browser');
        return await this.sender.stop(); // nothing after a gap could be decoded
      }
      await this.sender.backlog.add(bytes);
      if (!this.sender.trouble) this.sender.wake();
    });
  }
}
