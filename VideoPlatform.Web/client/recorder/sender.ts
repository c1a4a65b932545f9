// Sends one recording's backlog by tus, and tries again for as long as the page is open (ADR 90).
import { t, translated } from '../texts.js';
import type { Backlog } from './backlog.ts';
import { encodeMetadata, type Tus } from './tus.ts';

/** `limit`: the server kept what fits. `missing`: its video was deleted. `cleared`: the server keeps what it has. */
export type Outcome = 'saved' | 'limit' | 'discarded' | 'missing' | 'cleared';

export type Trouble = { kind: 'network' | 'login' | 'refusal'; reason?: string };

/** Below the gateway's limit for the web client's requests. */
const maxPatchBytes = 1_000_000;

/** The server stores each PATCH as an object. With the encoder's slices, it lags by less than 5 s. */
const patchEveryMs = 1500;

/** An empty PATCH tells the server that a paused recording is not abandoned. */
const heartbeatMs = 30_000;

const maxRetryMs = 5000;
const refusalRetryMs = 30_000;
const passingProblems = ['offset-conflict', 'state-conflict', 'upload-locked', 'too-many-requests'];

class Failure extends Error {
  constructor(readonly trouble: Trouble) {
    super(trouble.kind);
  }
}

export class Sender {
  trouble?: Trouble;
  /** The size and the length at which the server ends the recording. */
  maxBytes = Number.POSITIVE_INFINITY;
  maxSeconds = Number.POSITIVE_INFINITY;
  /** What is known of the newest upload. After a failure, only HEAD can tell. */
  #upload: 'unknown' | 'open' | 'ended' = 'unknown';
  #isCleared = false;
  #failures = 0;
  #sentAt = 0;
  #wake = () => {};

  constructor(
    readonly backlog: Backlog,
    readonly tus: Tus,
  ) {}

  /** Ends a wait: there is something new to send, or another attempt can succeed. */
  wake(): void {
    this.#wake();
  }

  async stop(): Promise<void> {
    if (this.backlog.recording.state === 'recording') this.backlog.recording.state = 'stopped';
    this.wake();
    await this.backlog.save();
  }

  /** Deletes the bytes now. The ids stay until the server has deleted its part. */
  async discard(): Promise<void> {
    Object.assign(this.backlog.recording, { state: 'discarded', title: '' });
    await this.backlog.save();
    this.wake();
  }

  /** Gives up what the server does not have. */
  async clear(): Promise<void> {
    this.#isCleared = true;
    await this.backlog.remove();
    this.wake();
  }

  async run(onChange: () => void): Promise<Outcome> {
    for (;;) {
      try {
        const outcome = this.#isCleared ? 'cleared' : await this.#step();
        if (outcome) return await this.backlog.remove().then(() => outcome);
        onChange();
      } catch (failure) {
        [this.#upload, this.#sentAt] = ['unknown', Number.NEGATIVE_INFINITY];
        this.trouble = failure instanceof Failure ? failure.trouble : { kind: 'network' };
        onChange();
        await this.#sleep(this.trouble.kind === 'refusal' ? refusalRetryMs : Math.min(250 * 2 ** this.#failures++, maxRetryMs));
      }
    }
  }

  async #step(): Promise<Outcome | undefined> {
    const { state, uploads, bytes, acknowledged } = this.backlog.recording;
    if (state === 'discarded' || (state === 'stopped' && bytes === 0)) return await this.#delete();
    if (uploads.length === 0) return acknowledged > 0 ? 'missing' : await this.#create();
    if (this.#upload === 'unknown') return await this.#ask();
    if (this.#upload === 'ended' && bytes > acknowledged) return await this.#create();
    if (this.#upload === 'ended') return state === 'stopped' ? 'saved' : await this.#sleep(heartbeatMs);
    const unsent = bytes - acknowledged;
    const waitMs = this.#sentAt + (unsent > 0 ? patchEveryMs : heartbeatMs) - performance.now();
    return state === 'recording' && unsent < maxPatchBytes && waitMs > 0 ? await this.#sleep(waitMs) : await this.#append();
  }

  async #create(): Promise<undefined> {
    const { title, fileName, uploads } = this.backlog.recording;
    const continued: Record<string, string> = uploads.length > 0 ? { continues: uploads[0] } : {};
    const metadata = encodeMetadata({ ...continued, recording: '1', title, filename: fileName });
    const response = await this.tus.request('POST', undefined, { 'Upload-Defer-Length': '1', 'Upload-Metadata': metadata });
    const upload = response.headers.get('Location')?.split('/').at(-1);
    if (response.status !== 201 || !upload) throw await failureOf(response);
    uploads.push(upload);
    await this.#read(response);
  }

  async #ask(): Promise<undefined> {
    const { uploads } = this.backlog.recording;
    const response = await this.tus.request('HEAD', uploads.at(-1), {});
    if (isUnknown(response)) uploads.pop();
    else if (response.ok && response.headers.has('Upload-Offset')) await this.#read(response);
    else throw await failureOf(response);
  }

  async #append(): Promise<Outcome | undefined> {
    const { recording } = this.backlog;
    const hasBacklog = recording.bytes > recording.acknowledged;
    const body = await this.backlog.read(maxPatchBytes);
    if (recording.state === 'discarded') return;
    // Slices that the browser could not store were lost with their page. What follows them cannot be decoded.
    if (hasBacklog && body.length === 0) Object.assign(recording, { bytes: recording.acknowledged, state: 'stopped', isInterrupted: true });
    const isLast = recording.state === 'stopped' && recording.acknowledged + body.length === recording.bytes;
    const headers = { 'Content-Type': 'application/offset+octet-stream', 'Upload-Offset': `${recording.acknowledged}` };
    this.#sentAt = performance.now();
    const length: Record<string, string> = isLast ? { 'Upload-Length': `${recording.bytes}` } : {};
    const response = await this.tus.request('PATCH', recording.uploads.at(-1), { ...headers, ...length }, body);
    if (this.backlog.recording.state === 'discarded') return;
    if ([413, 429, 507].includes(response.status) && response.headers.has('Upload-Length')) return 'limit';
    if (isUnknown(response)) this.#upload = 'unknown';
    else if (response.status === 204) await this.#read(response);
    else throw await failureOf(response);
  }

  async #delete(): Promise<Outcome> {
    for (const upload of this.backlog.recording.uploads.toReversed()) {
      const response = await this.tus.request('DELETE', upload, {});
      if (response.status !== 204 && !isUnknown(response)) throw await failureOf(response);
    }
    return 'discarded';
  }

  async #read({ headers, status }: Response): Promise<void> {
    const { recording } = this.backlog;
    const offset = Number(headers.get('Upload-Offset'));
    this.#upload = headers.get('Upload-Length') === `${offset}` ? 'ended' : 'open';
    if (!headers.has('Upload-Length') && headers.has('Upload-Room')) this.maxBytes = offset + Number(headers.get('Upload-Room'));
    this.maxSeconds = Number(headers.get('Upload-Max-Duration') ?? this.maxSeconds);
    recording.video = headers.get('X-Video-Id') ?? recording.video;
    // A server that answers HEAD can still be unable to store.
    if (status !== 200 || offset >= recording.bytes) [this.trouble, this.#failures] = [undefined, 0];
    recording.acknowledged = offset;
    recording.bytes = Math.max(recording.bytes, offset); // a slice can be sent before it is stored
    await this.backlog.save();
  }

  #sleep(ms: number): Promise<undefined> {
    return new Promise(resolve => {
      const timer = setTimeout(resolve, ms);
      this.#wake = () => {
        clearTimeout(timer);
        resolve(undefined);
      };
    });
  }
}

/** A proxy without its server can answer 404 too, and must not cost a recording. */
const isUnknown = (response: Response) => response.status === 404 && response.headers.has('Tus-Resumable');

async function failureOf(response: Response): Promise<Failure> {
  const { status } = response;
  if (status === 401) return new Failure({ kind: 'login' });
  const problem = await response.json().catch(() => ({}));
  const code = problem.type?.split(':').at(-1);
  const isPassing = passingProblems.includes(code) || !code || (status >= 500 && status !== 507 && code !== 'upgrade-unfinished');
  if (isPassing) return new Failure({ kind: 'network' });
  return new Failure({ kind: 'refusal', reason: (await translated(problem.title)) ?? t('The server answered {0}.', status) });
}
