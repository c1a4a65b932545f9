// Plays an archived video, which has one small rendition, and changes to the version that its playing has brought back.
import type Hls from 'hls.js';
import type { Events } from 'hls.js';

const marker = 'videoplatform.archived';
const everyMs = 10_000;
const noticeMs = 8000;

export function archive(player: HTMLElement, video: HTMLVideoElement & { api?: Hls }, reload: () => void): void {
  const notice = player.querySelector('.archived') as HTMLElement;
  let isArchived = false;
  let isWaiting = false;

  const manifest = () =>
    fetch(video.src, { cache: 'no-cache' })
      .then(response => (response.ok ? response.text() : undefined))
      .catch(() => undefined);

  // Loading ahead would count as playing, so a page that is only opened loads one segment.
  video.addEventListener('hls', event => {
    const api = (event as CustomEvent<Hls>).detail;
    api.on('hlsManifestLoaded' as Events.MANIFEST_LOADED, (_, { sessionData }) => {
      isArchived = sessionData?.[marker] !== undefined;
      if (!isArchived || !video.paused) return;
      const { maxMaxBufferLength } = api.config;
      api.config.maxMaxBufferLength = 1;
      video.addEventListener('play', () => Object.assign(api.config, { maxMaxBufferLength }), { once: true });
    });
  });

  video.addEventListener('playing', async () => {
    if (isWaiting) return;
    isWaiting = true;
    if (video.api ? isArchived : (await manifest())?.includes(marker)) {
      notice.textContent = notice.dataset.text ?? '';
      setTimeout(() => notice.replaceChildren(), noticeMs);
      await waitForRenditions();
    }
    isWaiting = false;
  });

  async function waitForRenditions() {
    while (player.isConnected && !video.paused) {
      await new Promise(resolve => setTimeout(resolve, everyMs));
      if ((await manifest())?.includes(marker) === false && !video.ended) return reload();
    }
  }
}
