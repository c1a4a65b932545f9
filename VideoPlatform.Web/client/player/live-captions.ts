// Shows the captions within a broadcast's frames. hls.js would add a cue only when it has ended, which is too late near the live edge,
// and with low latency it forgets the screen at each part.
import type Hls from 'hls.js';
import type { Events } from 'hls.js';
import { t } from '../texts.js';
import { type Caption, CaptionDecoder, maxCaptionSeconds } from './caption-decoder.ts';

export function liveCaptions(video: HTMLVideoElement): void {
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    api.once('hlsManifestLoaded' as Events.MANIFEST_LOADED, (_, { captions }) => captions?.length && follow(api, video));
  });
}

function follow(api: Hls, video: HTMLVideoElement): void {
  api.config.enableCEA708Captions = false;
  const decoder = new CaptionDecoder();
  const tracks = new Map<number, HTMLTrackElement>();
  const update = () => {
    for (const [channel, caption] of decoder.at(video.currentTime).entries()) {
      // A channel is offered from its first text on. CC1 goes first, because the button shows the first track.
      if (caption.text && api.media && !tracks.has(channel)) {
        tracks.set(channel, api.media.insertBefore(trackOf(channel, update), channel ? null : api.media.firstChild));
      }
      const track = tracks.get(channel)?.track;
      if (track) show(track, caption);
    }
  };

  const listening = new AbortController();
  video.addEventListener('timeupdate', update, { signal: listening.signal });
  video.textTracks.addEventListener('change', update, { signal: listening.signal });
  api.on('hlsFragParsingUserdata' as Events.FRAG_PARSING_USERDATA, (_, { frag, samples }) => decoder.add(frag, samples));
  api.on('hlsDestroying' as Events.DESTROYING, () => {
    listening.abort();
    for (const element of tracks.values()) {
      element.track.mode = 'disabled';
      element.remove();
    }
  });
}

/**
 * Has the language tags that the recording's tracks get. Without a source, WebKit removes its cues at each change of its mode. With an
 * empty one it does so once, and reports an error.
 */
const trackOf = (channel: number, onerror: () => void): HTMLTrackElement =>
  Object.assign(document.createElement('track'), {
    kind: 'captions',
    src: '',
    onerror,
    label: channel ? `CC${channel + 1}` : t('Captions'),
    srclang: channel ? `und-x-cc${channel + 1}` : 'und',
  });

/** One cue for the whole screen, without a position, so that it fits in each size and avoids the controls. */
function show(track: TextTrack, { text, since }: Caption): void {
  if (track.mode === 'disabled') return;
  const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  const [old] = [...(track.cues ?? [])] as VTTCue[];
  const id = `${since} ${text}`;
  if (old?.id === id) return;
  if (old) track.removeCue(old);
  if (text) track.addCue(Object.assign(new VTTCue(since, since + maxCaptionSeconds, escaped), { id }));
}
