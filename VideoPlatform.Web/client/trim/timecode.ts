export function timecode(seconds: number): string {
  return new Date(Math.round(seconds * 1000))
    .toISOString()
    .slice(11, 23)
    .replace(/^(00:)?0?/, '');
}

/** Reads 1:05.5 or plain seconds. Returns undefined for anything else. */
export function secondsOf(text: string): number | undefined {
  const time = text.trim().replace(',', '.');
  return /^(\d+:){0,2}\d*\.?\d+$/.test(time) ? time.split(':').reduce((sum, part) => sum * 60 + Number(part), 0) : undefined;
}
