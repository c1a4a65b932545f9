// Keeps captions readable. Browsers draw them very small on a phone, and avoid only their own controls.
const minFontPixels = 14;
const controlsPixels = 76;

export function cues(player: HTMLElement, video: HTMLVideoElement): void {
  const textContent = `video::cue { font-size: max(1em, ${minFontPixels}px); }`;
  video.shadowRoot?.append(Object.assign(document.createElement('style'), { textContent }));

  const moved = new WeakSet<VTTCue>();
  const place = () => {
    const hasControls = video.paused || !player.hasAttribute('userinactive');
    const font = Math.max(minFontPixels, 0.05 * video.clientHeight);
    for (const track of [...video.textTracks].filter(track => track.mode === 'showing')) {
      for (const cue of [...(track.activeCues ?? [])] as VTTCue[]) {
        if (cue.vertical || (cue.line !== 'auto' && !moved.has(cue))) continue; // its author has placed it
        const lines = cue.text.split('\n').reduce((sum, line) => sum + Math.ceil((line.length * font * 0.5) / video.clientWidth), 0);
        const line = hasControls && video.clientWidth ? -Math.ceil(controlsPixels / (1.15 * font)) - lines : 'auto';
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
