/** Marks the slide that is playing in the page's strip, and keeps it in view unless the viewer is using the strip. */
export function slides(video: HTMLVideoElement): void {
  const strip = document.querySelector<HTMLElement>('.slide-strip ol');
  if (!strip) return;
  const links = [...strip.querySelectorAll<HTMLElement>('[data-seek]')];
  let shown: HTMLElement | undefined;
  video.addEventListener('timeupdate', () => {
    const current = links.findLast(link => Number(link.dataset.seek) <= video.currentTime + 0.001);
    if (current === shown) return;
    shown?.removeAttribute('aria-current');
    current?.setAttribute('aria-current', 'true');
    shown = current;
    if (current && !strip.matches(':hover')) strip.scrollLeft = current.offsetLeft - (strip.clientWidth - current.offsetWidth) / 2;
  });
}
