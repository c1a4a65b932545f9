// Reads the loudness of the served version from its audio segments. Times are seconds of that version.
import type { Span } from './edit.ts';

export const peaksPerSecond = 100;

/** Decoding resamples to this. It is high enough for the hiss of a cough. */
const sampleRate = 22_050;

const timeoutMs = 30_000;

export type Segment = Span & { address: URL; peaks?: Uint8Array };

export type Sound = {
  segments: Segment[];
  /** Sets the segment's peaks: the highest sample of each hundredth of a second, from 0 to 255. */
  load(segment: Segment): Promise<void>;
};

/** Returns the playlist of the default audio track, or undefined if there is no sound. A video of only sound has it as its variant. */
export function audioPlaylistOf(multivariant: string): string | undefined {
  const tracks = multivariant.match(/^#EXT-X-MEDIA:TYPE=AUDIO.*/gm) ?? [];
  const track = tracks.find(line => line.includes(',DEFAULT=YES,')) ?? tracks[0];
  return (track ? /,URI="([^"]+)"/.exec(track) : /^#EXT-X-STREAM-INF:(?!.*RESOLUTION=).*\n(.+)/m.exec(multivariant))?.[1];
}

/**
 * Hides the edit list of an initialization segment, and returns the seconds of priming that it skips. Firefox would skip them only in
 * the first segment, and other decoders in each.
 */
export function takePriming(header: Uint8Array): number {
  const [text, fields] = [String.fromCharCode(...header), new DataView(header.buffer, header.byteOffset)];
  const [edits, list, media] = ['edts', 'elst', 'mdhd'].map(type => text.indexOf(type));
  if (edits < 0) return 0;
  header.set(new TextEncoder().encode('free'), edits);
  const timescale = fields.getUint32(media + (header[media + 4] ? 24 : 16)); // version 1 has longer dates
  return fields.getInt32(list + 16) / timescale; // the platform writes one edit, in version 0
}

/** The first duration in the playlist includes the priming. */
export function segmentsOf(playlist: string, base: URL, primingSeconds: number): Segment[] {
  let end = -primingSeconds;
  return [...playlist.matchAll(/^#EXTINF:([\d.]+).*\n(.+)/gm)].map(([, seconds, address]) => {
    const start = end;
    end += Number(seconds);
    return { start, end, address: new URL(address, base) };
  });
}

function peaksOf(audio: AudioBuffer): Uint8Array {
  const peaks = new Uint8Array(Math.ceil(audio.duration * peaksPerSecond));
  for (let channel = 0; channel < audio.numberOfChannels; channel++) {
    const samples = audio.getChannelData(channel);
    for (let i = 0; i < samples.length; i++) {
      const [at, level] = [Math.floor((i * peaksPerSecond) / audio.sampleRate), Math.min(255, Math.abs(samples[i]) * 255)];
      if (level > peaks[at]) peaks[at] = level;
    }
  }
  return peaks;
}

/** Returns undefined if the video has no sound. */
export async function openSound(video: HTMLVideoElement): Promise<Sound | undefined> {
  async function get(address: URL): Promise<Response> {
    const token = video.closest<HTMLElement>('[data-player]')?.dataset.token; // the player renews it
    if (token) address.searchParams.set('token', token);
    const response = await fetch(address, { signal: AbortSignal.timeout(timeoutMs), priority: 'low' });
    if (!response.ok) throw new Error(`Status ${response.status}`);
    return response;
  }

  const source = new URL(video.getAttribute('src') ?? '', location.href);
  for (const name of ['early', 'seekable']) source.searchParams.delete(name); // the player can still have the unfinished version
  const track = audioPlaylistOf(await (await get(source)).text());
  if (!track) return undefined;
  const base = new URL(track, source);
  const playlist = await (await get(base)).text();
  const map = new URL(/^#EXT-X-MAP:URI="([^"]+)"/m.exec(playlist)?.[1] ?? '', base);
  const header = new Uint8Array(await (await get(map)).arrayBuffer());
  const decoder = new OfflineAudioContext(1, 1, sampleRate);
  return {
    segments: segmentsOf(playlist, base, takePriming(header)),
    async load(segment) {
      const file = new Blob([header, await (await get(segment.address)).blob()]);
      segment.peaks = peaksOf(await decoder.decodeAudioData(await file.arrayBuffer()));
    },
  };
}
