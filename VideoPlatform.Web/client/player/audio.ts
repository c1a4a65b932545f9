// Names audio descriptions in the viewer's language, and remembers for the next video that the viewer wants them.
import type Hls from 'hls.js';
import type { Events, MediaPlaylist } from 'hls.js';
import { inLanguage } from '../captions/shown.ts';
import { keep, keptAt } from '../kept.js';
import { t } from '../texts.js';

type VideoWithTracks = HTMLVideoElement & { api?: Hls; audioTracks: Iterable<{ id: string; enabled: boolean }> };

interface AudioMenu extends HTMLElement {
  formatMenuItemText(label: string): string;
}

const key = 'player-audio-description';
const maxReloads = 3;
const playlistCacheMs = 5000;

const isDescription = (track: MediaPlaylist) => track.characteristics?.includes('public.accessibility.describes-video') === true;

export function audioDescription(player: HTMLElement, video: VideoWithTracks, reload: () => void): void {
  let language: string | null = keptAt(key) ?? null;
  let reloads = 0;

  const menu = player.querySelector<AudioMenu>('media-audio-track-menu');
  if (menu) menu.formatMenuItemText = translated;

  player.addEventListener(
    'mediaaudiotrackrequest',
    event => {
      const id = (event as CustomEvent<string>).detail;
      const tracks = video.api?.audioTracks ?? [];
      const chosen = tracks[Number(id)];
      const isEcho = [...video.audioTracks].some(track => track.enabled && track.id === id); // the menu also reports our own choice
      if (!chosen || isEcho || !tracks.some(isDescription)) return;
      language = isDescription(chosen) ? (chosen.lang ?? 'und') : null;
      keep(key, language);
    },
    true,
  );

  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    api.on('hlsAudioTracksUpdated' as Events.AUDIO_TRACKS_UPDATED, (_, { audioTracks }) => {
      const id = language ? descriptionIn(audioTracks, language) : undefined;
      if (id === undefined) return;
      api.audioTrack = id;
      for (const track of video.audioTracks) track.enabled = track.id === `${id}`;
    });

    // The owner can replace or remove a description while it plays.
    let isReloading = false;
    api.on('hlsError' as Events.ERROR, (_, { response }) => {
      if (isReloading || reloads === maxReloads || response?.code !== 404 || !response.url.includes('described-')) return;
      isReloading = true;
      setTimeout(() => video.api === api && reload(), reloads++ * playlistCacheMs);
    });
  });
}

/** A description replaces all audio, so none is chosen in a language that the viewer may not know. Uploaded ones are last, and win. */
function descriptionIn(tracks: MediaPlaylist[], language: string): number | undefined {
  const described = tracks.filter(isDescription).map(({ id, lang }) => ({ id, language: lang ?? 'und' }));
  return inLanguage(described.reverse(), [language, tracks[0]?.lang ?? 'und', ...navigator.languages, 'und'])?.id;
}

function translated(label: string): string {
  const name = /^(.+) \(audio description\)$/.exec(label)?.[1];
  if (name) return t('{0} (audio description)', name);
  return label === 'Audio description' ? t('Audio description') : label;
}
