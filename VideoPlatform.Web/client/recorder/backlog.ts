// Keeps recordings in IndexedDB until the server has them. Their bytes are stored as slices, keyed by the offset at which each ends.
import { databaseName } from './database.ts';

export type Recording = {
  id: string;
  account: string;
  isOfLaunch: boolean;
  title: string;
  fileName: string;
  state: 'recording' | 'stopped' | 'discarded';
  /** The number of recorded bytes, and how many of them the server has acknowledged. */
  bytes: number;
  acknowledged: number;
  /** Its tus uploads, oldest first. A further one continues the first after the server has ended that. */
  uploads: string[];
  video?: string;
  /** Whether the page was closed or killed while it recorded. */
  isInterrupted?: boolean;
};

type Slice = { id: string; end: number; bytes: ArrayBuffer };

const maxSlicesRead = 8;

let database: Promise<IDBDatabase> | undefined;

function open(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(databaseName, 1);
    request.onupgradeneeded = () => {
      request.result.createObjectStore('recordings', { keyPath: 'id' });
      request.result.createObjectStore('slices', { keyPath: ['id', 'end'] });
    };
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** Resolves with the result of the returned request, once the transaction is on the disk. */
async function transact<T>(mode: IDBTransactionMode, work: (recordings: IDBObjectStore, slices: IDBObjectStore) => IDBRequest<T>) {
  database ??= open();
  try {
    const transaction = (await database).transaction(['recordings', 'slices'], mode, { durability: 'strict' });
    const request = work(transaction.objectStore('recordings'), transaction.objectStore('slices'));
    return await new Promise<T>((resolve, reject) => {
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    });
  } catch (failure) {
    if ((failure as Error | null)?.name !== 'QuotaExceededError') database = undefined; // the browser may have closed it
    throw failure;
  }
}

const between = (id: string, after: number, last = Number.POSITIVE_INFINITY) => IDBKeyRange.bound([id, after], [id, last], true);

export const storedRecordings = (): Promise<Recording[]> => transact<Recording[]>('readonly', all => all.getAll()).catch(() => []);

/** One recording's unacknowledged bytes. What the browser cannot store stays in memory. */
export class Backlog {
  #unstored: Slice[] = [];
  #isRemoved = false;
  /** Whether the last slice could not be stored. */
  isFailing = false;

  constructor(readonly recording: Recording) {}

  get bytesInMemory(): number {
    return this.#unstored.reduce((sum, slice) => sum + slice.bytes.byteLength, 0);
  }

  async add(bytes: ArrayBuffer): Promise<void> {
    if (this.#isRemoved || this.recording.state !== 'recording') return;
    this.recording.bytes += bytes.byteLength;
    const slice = { id: this.recording.id, end: this.recording.bytes, bytes };
    this.#unstored.push(slice);
    this.isFailing = !(await this.#write(slices => slices.put(slice)));
    if (!this.isFailing) this.#unstored = this.#unstored.filter(each => each !== slice);
  }

  /** Returns the bytes after the acknowledged ones, up to the first gap. */
  async read(maxBytes: number): Promise<Uint8Array<ArrayBuffer>> {
    const { id, acknowledged, bytes } = this.recording;
    const unstored = [...this.#unstored]; // first, because a slice can move to the disk meanwhile
    const isInMemory = unstored.some(slice => slice.end - slice.bytes.byteLength <= acknowledged);
    const stored = await transact<Slice[]>('readonly', (_, slices) => slices.getAll(between(id, acknowledged), maxSlicesRead)).catch(
      failure => (isInMemory || bytes <= acknowledged ? [] : Promise.reject(failure)),
    );
    const result = new Uint8Array(Math.max(0, Math.min(maxBytes, bytes - acknowledged)));
    let length = 0;
    for (const slice of [...stored, ...unstored].sort((one, other) => one.end - other.end)) {
      const skipped = acknowledged + length - (slice.end - slice.bytes.byteLength);
      if (skipped < 0) break;
      const part = new Uint8Array(slice.bytes).subarray(skipped, skipped + result.length - length);
      result.set(part, length);
      length += part.length;
    }
    return result.subarray(0, length);
  }

  /** Stores the recording's fields, and deletes the slices that are acknowledged or discarded. */
  async save(): Promise<void> {
    const { id, state, acknowledged } = this.recording;
    const last = state === 'discarded' ? Number.POSITIVE_INFINITY : acknowledged;
    this.#unstored = this.#unstored.filter(slice => slice.end > last);
    await this.#write(slices => slices.delete(between(id, -1, last)));
  }

  async remove(): Promise<void> {
    this.#isRemoved = true;
    this.#unstored = [];
    await transact('readwrite', (recordings, slices) => {
      slices.delete(between(this.recording.id, -1));
      return recordings.delete(this.recording.id);
    }).catch(() => undefined); // the next page finds it, and tries again
  }

  async #write(work: (slices: IDBObjectStore) => void): Promise<boolean> {
    if (this.#isRemoved) return true;
    return await transact('readwrite', (recordings, slices) => {
      work(slices);
      return recordings.put(this.recording);
    }).then(
      () => true,
      () => false,
    );
  }
}
