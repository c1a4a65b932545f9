import { keep } from '../kept.js';
import { canResume, forgetExpired, ownKey, positionOf } from '../positions.ts';
import { isEarly } from './early.ts';
import { linkedMoment } from './moments.ts';
import { canSeek } from './webkit.ts';

/** Remembers where the visitor was in a video, and starts there unless the page's address names a moment. */
export function position(video, id, onResumed) {
  forgetExpired();
  const key = ownKey(`watch:${id}`);
  const kept = positionOf(id);
  video.addEventListener(
    canSeek,
    () => {
      const linked = linkedMoment();
      if (linked < video.duration) video.currentTime = linked;
      else if (canResume(kept, video.duration)) {
        video.currentTime = kept.at;
        onResumed();
      }
    },
    { once: true },
  );
  let last = 0;
  const save = () => {
    if (!video.currentTime || video.ended) return; // 0 also while a source is loading
    last = video.currentTime;
    const isBrief = !isEarly(video.src) && document.querySelector('[data-reports-position]') !== null;
    keep(key, { at: last, on: Date.now(), list: new URLSearchParams(location.search).get('list') ?? kept?.list, isBrief });
  };
  video.addEventListener('timeupdate', () => Math.abs(video.currentTime - last) >= 5 && save());
  video.addEventListener('pause', save);
  addEventListener('pagehide', () => video.paused || save());
  video.addEventListener('ended', () => keep(key, undefined));
}
