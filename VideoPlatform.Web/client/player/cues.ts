// Keeps captions readable. Browsers draw them very small on a phone, and avoid only their own controls.
const minFontPixels = 14;
const fontShare = 0.05;
const controlsPixels = 76;

/** The least that the engines give a line, in units of the font size. */
const lineHeight = 1.15;

export function cues(player: HTMLElement, video: HTMLVideoElement): void {
  const style = document.createElement('style');
  video.shadowRoot?.append(style);

  const moved = new WeakSet<VTTCue>();
  const place = () => {
    // In pixels, because the engines disagree on what em means in a cue.
    const font = Math.round(Math.max(minFontPixels, fontShare * Math.min(player.clientHeight, player.clientWidth)));
    const rule = `video::cue { font-size: ${font}px; }`;
    if (style.textContent !== rule) style.textContent = rule;

    const hasControls = video.paused || !player.hasAttribute('userinactive');
    for (const track of [...video.textTracks].filter(track => track.mode === 'showing')) {
      for (const cue of [...(track.activeCues ?? [])] as VTTCue[]) {
        if (cue.vertical || (cue.line !== 'auto' && !moved.has(cue))) continue; // its author has placed it
        const lines = cue.text.split('\n').reduce((sum, line) => sum + Math.ceil((line.length * font * 0.5) / player.clientWidth), 0);
        const line = hasControls && player.clientWidth ? -Math.ceil(controlsPixels / (lineHeight * font)) - lines : 'auto';
        if (cue.line === line) continue;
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
}
