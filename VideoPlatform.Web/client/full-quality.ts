// Has an archived video's renditions made again, and downloads the MP4 once they exist.
import { t } from './texts.js';
import { toast } from './toast.js';

const everyMs = 10_000;

document.addEventListener('click', async ({ target }) => {
  const button = (target as Element).closest<HTMLElement>('[data-full-quality]');
  if (!button || button.ariaBusy === 'true') return;
  const address = new URL(button.dataset.fullQuality ?? '', location.href);
  address.searchParams.set('quality', 'full');
  button.ariaBusy = 'true';
  toast(t('The full quality is being prepared. The download begins then, if this page stays open.'));
  for (;;) {
    const response = await fetch(address, { method: 'HEAD' }).catch(() => undefined);
    if (response && response.status !== 409 && response.status !== 429 && response.status < 500) {
      button.ariaBusy = null;
      return response.ok ? location.assign(address) : toast(t('The server answered {0}. Try again.', response.status), true);
    }
    await new Promise(resolve => setTimeout(resolve, everyMs));
  }
});
