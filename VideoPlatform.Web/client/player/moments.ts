// Links to a moment: ?t= in the page's address, and elements with data-seek.

/** Reads 90, 90.5s, 1m30s, 1h2m or 1:30 from the query, or from the fragment, where it ends up behind a share link. */
export function linkedMoment(): number | undefined {
  const text = new URLSearchParams(`${location.search}${location.hash.replace(/[#?]/g, '&')}`).get('t') ?? '';
  if (/^\d+(:\d\d?){1,2}(\.\d+)?$/.test(text)) return text.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
  const [found, hours = 0, minutes = 0, seconds = 0] = text.match(/^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+(?:\.\d+)?)s?)?$/i) ?? [];
  return found ? Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds) : undefined;
}

export function moments(player: HTMLElement, video: HTMLVideoElement): void {
  document.addEventListener('click', event => {
    const target = (event.target as Element).closest<HTMLElement>('[data-seek]');
    if (!target || !player.isConnected || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    video.currentTime = Number(target.dataset.seek);
    video.play().catch(() => {});
    player.scrollIntoView({ block: 'nearest' });
  });

  const button = document.querySelector<HTMLElement>('[data-copy-moment]');
  if (!button) return;
  const address = new URL(button.dataset.copy as string);
  button.hidden = false;
  button.addEventListener('click', () => {
    address.searchParams.set('t', `${Math.floor(video.currentTime)}`);
    button.dataset.copy = address.href; // app.js copies it when the click reaches the document
  });
}
