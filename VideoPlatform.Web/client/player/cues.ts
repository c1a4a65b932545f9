// Keeps captions readable. Browsers draw them very small on a phone, and avoid only their own controls.
import type { CaptionStyle } from './caption-style.ts';

const minFontPixels = 14;
const fontShare = 0.05;
const controlsPixels = 76;

/** The least that the engines give a line, in units of the font size. */
const lineHeight = 1.15;

/** Returns the function that applies the viewer's style. */
export function cues(player: HTMLElement, video: HTMLVideoElement): (style: CaptionStyle) => void {
  let chosen: CaptionStyle = { scale: 1, colours: '' };
  const style = document.createElement('style');
  video.shadowRoot?.append(style);

  const moved = new WeakSet<VTTCue>();
  const place = () => {
    // In pixels, because the engines disagree on what em means in a cue.
    const font = Math.round(chosen.scale * Math.max(minFontPixels, fontShare * Math.min(player.clientHeight, player.clientWidth)));
    const rule = `video::cue { font-size: ${font}px; ${chosen.colours} }`;
    const isRestyled = style.textContent !== rule;
    if (isRestyled) style.textContent = rule;

    const hasControls = video.paused || !player.hasAttribute('userinactive');
    for (const track of [...video.textTracks].filter(track => track.mode === 'showing')) {
      for (const cue of [...(track.activeCues ?? [])] as VTTCue[]) {
        if (cue.vertical || (cue.line !== 'auto' && !moved.has(cue))) continue; // its author has placed it
        const lines = cue.text.split('\n').reduce((sum, line) => sum + Math.ceil((line.length * font * 0.5) / player.clientWidth), 0);
        const line = hasControls && player.clientWidth ? -Math.ceil(controlsPixels / (lineHeight * font)) - lines : 'auto';
        if (cue.line === line && !isRestyled) continue;
        moved.add(cue);
        track.mode = 'hidden'; // Chromium does not move a cue that it shows
        cue.line = line;
        track.mode = 'showing';
      }
    }
  };
  const watch = () => {
    for (const track of video.textTracks) track.addEventListener('cuechange', place);
    place();
  };
  video.textTracks.addEventListener('change', watch);
  new MutationObserver(place).observe(player, { attributeFilter: ['userinactive', 'mediapaused'] });
  new ResizeObserver(watch).observe(player);
  return wanted => {
    chosen = wanted;
    place();
  };
}
