// Reads and writes the WebVTT that the platform sends, which has no identifiers or comments. Times are seconds.
import { secondsOf, timeOf } from '../time.ts';

export type Cue = { start: number; end: number; settings: string; text: string };

export async function fetchCues(address: string): Promise<{ cues: Cue[]; etag: string }> {
  const response = await fetch(address, { cache: 'no-cache', headers: { Accept: 'text/vtt, application/json' } });
  const [signature, ...blocks] = (await response.text()).split('\n\n').filter(Boolean);
  if (signature !== 'WEBVTT') throw new Error(`Status ${response.status}`);
  const cues = blocks.map(block => {
    const [times, ...lines] = block.split('\n');
    const [start, , end, ...settings] = times.split(' ');
    return { start: secondsOf(start) ?? 0, end: secondsOf(end) ?? 0, settings: settings.join(' '), text: lines.join('\n') };
  });
  return { cues, etag: response.headers.get('ETag')?.replace('W/', '') ?? '' }; // a proxy that compresses makes it weak
}

export const webVttOf = (cues: Cue[]) =>
  `WEBVTT\n\n${cues.map(cue => `${timeOf(cue.start)} --> ${timeOf(cue.end)} ${cue.settings}\n${cue.text}\n\n`).join('')}`;

export const unescaped = (text: string) => text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
export const plainOf = (cue: Cue) => unescaped(cue.text.replace(/<v ([^>]*)>/g, '$1: ').replace(/<[^>]*>/g, ''));
