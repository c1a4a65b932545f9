import { t } from '../texts.js';

/** Corrects media-chrome's sliders for the keyboard and for screen readers. */
export function sliders(player: HTMLElement, video: HTMLVideoElement): void {
  const [time, volume] = ['media-time-range', 'media-volume-range'].map(
    name => player.querySelector(name)?.shadowRoot?.querySelector('input') as HTMLInputElement,
  );
  volume.step = '0.05'; // as the player's own keys

  // It has no words for a position within the first second.
  new MutationObserver(() => {
    if (video.readyState > 0 && time.getAttribute('aria-valuetext') === t('video not loaded, unknown time.')) {
      time.setAttribute('aria-valuetext', t('At the beginning'));
    }
  }).observe(time, { attributeFilter: ['aria-valuetext'] });
}
