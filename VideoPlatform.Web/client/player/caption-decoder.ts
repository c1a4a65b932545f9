// Decodes CEA-608 as a television does: up to the moment that is played. Segments can then be loaded in any order, and more than once.
import { type CaptionScreen, Cta608Parser } from '@svta/cml-608';
import type { UserdataSample } from 'hls.js';

/** OBS never erases its last caption. */
export const maxCaptionSeconds = 30;

/** A quarter of an hour on each side of the newest load, if every frame has text. A player buffers less. */
const maxFrames = 54_000;

/** One caption has the same time, within these seconds, in all renditions. */
const frameSeconds = 0.05;

interface Origin {
  sn: number | string;
  level: number;
}

interface Frame extends Origin {
  time: number;
  fields: number[][];
}

export interface Caption {
  text: string;
  since: number;
}

export class CaptionDecoder {
  #frames: Frame[] = [];
  #parsers: Cta608Parser[] = [];
  #screens: string[] = [];
  #shown: Caption[] = [];
  #time = Number.POSITIVE_INFINITY;

  /** Takes the captions of a segment or a part, ordered by time. They replace those of an earlier load. */
  add({ sn, level }: Origin, samples: UserdataSample[]): void {
    const added = samples
      .flatMap(({ pts, bytes }) => (bytes ? [{ sn, level, time: pts, fields: fieldsOf(bytes) }] : []))
      .filter(({ fields }) => fields.flat().length);
    if (!added.length) return;
    const isReplaced = (old: Frame) =>
      old.level === level ? added.some(({ time }) => Math.abs(time - old.time) < 0.005) : old.time > added[0].time - frameSeconds;
    const all = [...this.#frames.filter(old => old.sn !== sn || !isReplaced(old)), ...added].sort((a, b) => a.time - b.time);
    const first = Math.max(0, all.indexOf(added[0]) - maxFrames / 2);
    this.#frames = all.slice(first, first + maxFrames);
    if (added[0].time <= this.#time + frameSeconds) this.#time = Number.POSITIVE_INFINITY;
  }

  /** Returns what CC1 to CC4 show. */
  at(now: number): Caption[] {
    if (now < this.#time || now > this.#time + maxCaptionSeconds) this.#restart(now - maxCaptionSeconds);
    for (const { time, fields } of this.#frames.filter(({ time }) => time > this.#time && time <= now)) {
      for (const [field, parser] of this.#parsers.entries()) parser.addData(time, fields[field]);
      this.#screens = [];
      for (const parser of this.#parsers) parser.cueSplitAtTime(time); // reports each screen that is not empty
      this.#shown = this.#shown.map((old, channel) => {
        const text = this.#screens[channel] ?? '';
        return text === old.text ? old : { text, since: time };
      });
    }
    this.#time = now;
    return this.#shown;
  }

  #restart(time: number): void {
    const outputs = [0, 1, 2, 3].map(channel => ({
      newCue: (_start: number, _end: number, screen: CaptionScreen) => {
        this.#screens[channel] = screen.getDisplayText();
      },
    }));
    this.#parsers = [new Cta608Parser(1, outputs[0], outputs[1]), new Cta608Parser(3, outputs[2], outputs[3])];
    this.#shown = outputs.map(() => ({ text: '', since: time }));
    this.#time = time;
  }
}

/** Returns the byte pairs of both fields, without padding and CEA-708. The triplets follow two bytes of header. */
function fieldsOf(data: Uint8Array): number[][] {
  const fields: number[][] = [[], []];
  for (let at = 2; at + 3 <= data.length; at += 3) {
    const [kind, first, second] = data.subarray(at);
    if ((kind & 0b110) === 0b100 && (first | second) & 0x7f) fields[kind & 1].push(first, second);
  }
  return fields;
}
