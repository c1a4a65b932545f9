import { secondsOf, timeOf } from '../time.ts';
import { merged, type Span } from './edit.ts';

/** Returns 2:03 or 2:03.25, as Timecode.Write does. */
export const exactTimeOf = (seconds: number): string => timeOf(seconds).replace(/\.?0+$/, '');

/** Returns 2:03 or 2:03.5, as Timecode.WriteShort does. */
export const shortTimeOf = (seconds: number): string => exactTimeOf(Math.round(seconds * 10) / 10);

/** Writes one cut a line, as CutText.Write does. */
export const textOfCuts = (cuts: Span[]): string => cuts.map(({ start, end }) => `${exactTimeOf(start)} - ${exactTimeOf(end)}`).join('\n');

/** Leaves out the lines that are no cut. The server explains those when the form is sent. */
export function cutsOf(text: string): Span[] {
  const lines = text.split('\n').map(line => line.split(/[-–]/).map(secondsOf));
  return merged(lines.flatMap(([start, end, ...more]) => (start === undefined || end === undefined || more.length ? [] : { start, end })));
}
