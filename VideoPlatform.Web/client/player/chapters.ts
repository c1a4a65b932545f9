type Chapter = { start: number; title: string };

/** Divides the seek bar into chapters, and names the current one in the controls and in the page's list. */
export function chapters(player: HTMLElement, video: HTMLVideoElement): void {
  const list: Chapter[] = JSON.parse(player.dataset.chapters ?? '[]');
  if (!list.length) return;
  if (list[0].start > 0) list.unshift({ start: 0, title: '' }); // the bar is drawn only where a chapter is

  const track = video.addTextTrack('chapters');
  video.addEventListener('durationchange', () => {
    if (!Number.isFinite(video.duration)) return;
    for (const cue of [...(track.cues ?? [])]) track.removeCue(cue);
    for (const [i, { start, title }] of list.entries()) {
      const end = Math.min(list[i + 1]?.start ?? video.duration, video.duration);
      if (start < end) track.addCue(new VTTCue(start, end, title.replaceAll('&', '&amp;').replaceAll('<', '&lt;')));
    }
    video.textTracks.dispatchEvent(new Event('change')); // media-chrome does not notice new cues
  });

  let shown: Chapter | undefined;
  video.addEventListener('timeupdate', () => {
    const current = list.findLast(({ start }) => start <= video.currentTime + 0.001);
    if (!current || current === shown) return;
    shown = current;
    player.querySelector('.chapter')?.replaceChildren(current.title);
    for (const button of document.querySelectorAll<HTMLElement>('.chapters [data-seek]')) {
      button.ariaCurrent = Number(button.dataset.seek) === current.start ? 'true' : null;
    }
  });
}
