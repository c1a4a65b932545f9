// Remembers the viewer's captions and speed for the next video. media-chrome does the same for the volume.
import type Hls from 'hls.js';
import type { Events } from 'hls.js';
import { captionsOf, inLanguage, shownIn } from '../captions/shown.ts';
import { keep, keptAt } from '../kept.js';

interface CaptionChoice {
  isOn: boolean;
  language?: string;
}

const captionsKey = 'player-captions';
const speedKey = 'player-speed';

export function captions(player: HTMLElement, video: HTMLVideoElement): void {
  let choice: CaptionChoice = keptAt(captionsKey) ?? { isOn: false };

  // A viewer who needs captions gets another language rather than none.
  const show = () => {
    const tracks = captionsOf(video);
    const wanted = inLanguage(tracks, [choice.language ?? [], navigator.languages].flat()) ?? tracks[0];
    for (const track of tracks) track.mode = choice.isOn && track === wanted ? 'showing' : 'disabled';
  };
  const remember = (chosen: CaptionChoice) => {
    choice = chosen;
    keep(captionsKey, choice);
  };

  // media-chrome's own switch reads the storage, which throws in a sandboxed frame.
  player.addEventListener(
    'mediatogglesubtitlesrequest',
    event => {
      event.stopImmediatePropagation();
      remember({ ...choice, isOn: !shownIn(video) });
      show();
    },
    true,
  );
  for (const type of ['mediashowsubtitlesrequest', 'mediadisablesubtitlesrequest']) {
    const read = () => remember({ isOn: shownIn(video) !== undefined, language: shownIn(video)?.language ?? choice.language });
    player.addEventListener(type, () => setTimeout(read), true);
  }

  // Each load makes new tracks, and hls.js switches them off once more when it has the playlist.
  const restore = () => choice.isOn && setTimeout(show);
  video.textTracks.addEventListener('addtrack', restore);
  video.addEventListener('loadedmetadata', restore);
  video.textTracks.addEventListener('change', () => player.dispatchEvent(new Event('captionschange', { bubbles: true })));

  // After a reset, hls.js would load cues before `restore`. WebKit would lose them, because it disables and empties a new track.
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    api.on('hlsMediaDetached' as Events.MEDIA_DETACHED, () => {
      if (choice.isOn) api.subtitleTrack = -1;
    });
  });
}

export function speed(player: HTMLElement, video: HTMLVideoElement): void {
  // The default outlasts a change of the source.
  const apply = (rate: number) => {
    if (rate >= 0.5 && rate <= 2) video.playbackRate = video.defaultPlaybackRate = rate;
  };
  apply(Number(keptAt(speedKey)));
  player.addEventListener(
    'mediaplaybackraterequest',
    event => {
      const rate = Number((event as CustomEvent<string | number>).detail);
      keep(speedKey, rate);
      apply(rate);
    },
    true,
  );
}
