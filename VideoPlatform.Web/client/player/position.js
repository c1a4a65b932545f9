import { keep, keptAt } from '../kept.js';
import { canResume, ownKey } from '../positions.ts';
import { linkedMoment } from './moments.ts';
import { canSeek } from './webkit.ts';

const days = 90;

/** Remembers where the visitor was in a video, and starts there unless the page's address names a moment. */
export function position(video, name, onResumed) {
  forget();
  const key = ownKey(name);
  const kept = keptAt(key);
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
    keep(key, { at: last, on: Date.now(), list: new URLSearchParams(location.search).get('list') ?? kept?.list });
  };
  video.addEventListener('timeupdate', () => Math.abs(video.currentTime - last) >= 5 && save());
  video.addEventListener('pause', save);
  addEventListener('pagehide', () => video.paused || save());
  video.addEventListener('ended', () => keep(key, undefined));
}

function forget() {
  try {
    for (const key of Object.keys(localStorage).filter(key => key.startsWith('watch:')))
      if (Date.now() - keptAt(key)?.on > days * 864e5) keep(key, undefined);
  } catch {}
}
