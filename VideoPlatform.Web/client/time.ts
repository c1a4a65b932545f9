// Positions in a video, as people read and type them.

/** Reads 1:02:03.5, 2:03,5, 123.5, 90s or 1h2m3s. Returns undefined for anything else. */
export function secondsOf(text: string): number | undefined {
  const time = text.trim().replace(',', '.');
  const parts = /^(\d+:){0,2}\d*\.?\d+$/.test(time)
    ? time.split(':')
    : /^(?=.)(?:(\d+)h)?(?:(\d+)m)?(?:(\d+(?:\.\d+)?)s?)?$/i.exec(time)?.slice(1);
  return parts?.reduce((sum, part) => sum * 60 + Number(part ?? 0), 0);
}

/** Returns 2:03.500 or 1:02:03.500. */
export function timeOf(seconds: number): string {
  const milliseconds = Math.round(seconds * 1000);
  return `${Math.floor(milliseconds / 3_600_000)}:${new Date(milliseconds).toISOString().slice(14, 23)}`.replace(/^0:0?/, '');
}
