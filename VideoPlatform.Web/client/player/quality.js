import { canSwitch } from './webkit.ts';

/**
 * Applies the quality that the visitor has chosen. hls-video-element ignores a choice if the next segment in the buffer has that quality
 * already, and after a segment that failed it stays at a lower quality for good.
 */
export function quality(player, video, reload) {
  const automatic = -1;
  let chosen = automatic;
  let afterReload = automatic;
  const onRequest = event => {
    const wanted = [...video.videoRenditions].findIndex(({ id }) => id === event.detail);
    // A paused broadcast's position may have left the playlist, so a reload could lose it.
    if (wanted === chosen || canSwitch(video) || player.dataset.live !== undefined) chosen = wanted;
    else {
      event.stopImmediatePropagation();
      afterReload = wanted;
      reload();
    }
  };
  player.addEventListener('mediarenditionrequest', onRequest, true);
  video.addEventListener('hls', ({ detail: api }) => {
    const wanted = afterReload;
    chosen = afterReload = automatic;
    const choose = () => (video.videoRenditions.selectedIndex = chosen = wanted);
    if (wanted !== automatic) api.once('hlsManifestParsed', () => queueMicrotask(choose)); // when the element has listed the renditions

    // hls.js falls back to Auto, because this browser may be unable to decode the chosen quality. The menu must say so.
    api.on('hlsError', (_, { type, errorAction }) => {
      if (type !== 'mediaError' || !errorAction?.action) return; // a stall has no action
      if (api.autoLevelEnabled && chosen !== automatic) video.videoRenditions.selectedIndex = chosen = automatic;
    });
  });
  video.videoRenditions.addEventListener('change', ({ target }) => {
    if (target.selectedIndex !== chosen) target.selectedIndex = chosen;
    else if (video.api.manualLevel !== chosen) video.api.nextLevel = chosen;
  });
}
