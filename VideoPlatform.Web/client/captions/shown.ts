/** The tracks of a video that viewers can choose as captions. */
export const captionsOf = (video: HTMLVideoElement): TextTrack[] =>
  [...(video.textTracks ?? [])].filter(({ kind }) => kind === 'subtitles' || kind === 'captions');

export const shownIn = (video: HTMLVideoElement): TextTrack | undefined => captionsOf(video).find(({ mode }) => mode === 'showing');

/** Returns the candidate in the first of these languages that there is one for. The exact tag goes before another of its language. */
export function inLanguage<T extends { language: string }>(candidates: T[], languages: readonly string[]): T | undefined {
  const find = (wanted: string, key: (tag: string) => string) => candidates.find(({ language }) => key(language) === key(wanted));
  const exact = (tag: string) => tag.toLowerCase();
  return languages.map(wanted => find(wanted, exact) ?? find(wanted, tag => exact(tag).split('-')[0])).find(Boolean);
}
