// Fits the page to the learning platform's frame. Canvas changes its height on request; Moodle does not.
const maxHeight = 720;

let askedFor = 0;

function heightOf(root: HTMLElement): number {
  const player = root.querySelector<HTMLElement>('.embed');
  if (!player) return root.offsetHeight;
  const [width = 16, height = 9] = player.style.getPropertyValue('--shape').split('/').filter(Boolean).map(Number);
  const notice = root.querySelector<HTMLElement>('.lti-bar')?.offsetHeight ?? 0;
  return Math.min((innerWidth * height) / width, maxHeight) + (notice < innerHeight ? notice : 0);
}

export function askForHeight(root: HTMLElement): void {
  const height = Math.ceil(heightOf(root));
  if (self !== top && height > 0 && height !== askedFor) parent.postMessage({ subject: 'lti.frameResize', height }, '*');
  askedFor = height;
}

export function fitFrame(root: HTMLElement): void {
  new ResizeObserver(() => document.fullscreenElement ?? askForHeight(root)).observe(root);
  root.addEventListener('click', event => {
    if ((event.target as Element).closest('[data-full-screen]')) root.querySelector<HTMLElement>('media-fullscreen-button')?.click();
  });
}
