import { timeOf } from '../time.ts';

/** Returns 2:03 or 2:03.5, as Timecode.WriteShort does. */
export const shortTimeOf = (seconds: number): string => timeOf(Math.round(seconds * 10) / 10).replace(/\.?0+$/, '');
