import { shownIn } from '../captions/shown.ts';
import { keep, keptAt } from '../kept.js';

const rates = [0.5, 0.75, 1, 1.25, 1.5, 2];
const ownKeys = 'input, textarea, select, media-volume-range, [contenteditable], [role^=menu]';

/**
 * The player's keys. They work while it has the focus, and with data-keys="page" on the whole page. Keys without Ctrl or Alt can disturb those
 * who speak or use a switch, so the list of keys can confine them to the player (WCAG 2.1.4).
 */
export function keys(player, video, hint, toggleStatistics, openCaptionStyle) {
  const help = player.parentElement.querySelector('.player-keys');
  const isEverywhere = help.querySelector('input');
  if (isEverywhere) {
    isEverywhere.checked = keptAt('player-keys') !== 'player';
    isEverywhere.addEventListener('change', () => keep('player-keys', isEverywhere.checked ? undefined : 'player'));
  }
  const opener = document.querySelector('[data-show-keys]');
  if (opener) {
    opener.hidden = false;
    opener.addEventListener('click', () => help.showModal());
  }

  const ask = (request, detail) => player.dispatchEvent(new CustomEvent(`media${request}request`, { detail }));
  const seek = seconds => {
    const { seekable, currentTime } = video;
    if (!seekable.length) return;
    const end = seekable.end(seekable.length - 1) - player.getAttribute('seektoliveoffset');
    ask('seek', Math.max(seekable.start(0), Math.min(end, currentTime + seconds)));
    hint('', `${seconds < 0 ? '−' : '+'}${Math.abs(seconds)} s`);
  };
  const volume = step => {
    const value = Math.max(0, Math.min(1, Math.round((video.volume + step) * 20) / 20));
    ask('volume', value);
    hint('volume', `${Math.round(value * 100)} %`);
  };
  const rate = value => {
    if (!value) return;
    ask('playbackrate', value);
    hint('', `${value.toLocaleString(document.documentElement.lang)}×`);
  };
  const toggles = {
    ' ': () => ask(video.paused ? 'play' : 'pause'),
    m: () => {
      ask(video.muted ? 'unmute' : 'mute');
      hint(video.muted ? 'muted' : 'volume', video.muted ? '' : `${Math.round(video.volume * 100)} %`);
    },
    f: () => ask(document.fullscreenElement ? 'exitfullscreen' : 'enterfullscreen'),
    c: () => {
      if (!player.mediaStore.getState().mediaSubtitlesList?.length) return hint('nocaptions');
      ask('togglesubtitles');
      hint(shownIn(video) ? 'captionson' : 'captionsoff');
    },
    s: openCaptionStyle,
    p: () => ask(document.pictureInPictureElement ? 'exitpip' : 'enterpip'),
    i: toggleStatistics,
    '?': () => help.showModal(),
  };
  toggles.k = toggles[' '];
  const repeats = {
    j: () => seek(-10),
    l: () => seek(10),
    arrowleft: () => seek(-5),
    arrowright: () => seek(5),
    arrowup: () => volume(0.05),
    arrowdown: () => volume(-0.05),
    '<': () => rate(rates.findLast(rate => rate < video.playbackRate)),
    '>': () => rate(rates.find(rate => rate > video.playbackRate)),
  };

  const onKey = event => {
    if (!player.isConnected) return document.removeEventListener('keydown', onKey);
    const { target } = event;
    const key = event.key?.toLowerCase(); // none when the browser fills in a form
    const does = toggles[key] ?? repeats[key];
    if (!does || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || target.closest(ownKeys)) return;
    const isInside = player.contains(target);
    if (!isInside && (player.dataset.keys !== 'page' || !isEverywhere.checked || document.querySelector('dialog[open]'))) return;
    if (key === ' ' && target.closest('a, button, summary, [role=button], [role=switch]')) {
      if (target.localName.startsWith('media-')) event.preventDefault(); // presses the control, and must not scroll
      return;
    }
    // Outside the player these keys scroll, or move within what has the focus.
    if (!isInside && /^arrow(up|down)$/.test(key)) return;
    if (!isInside && /^( |arrow)/.test(key) && target !== document.body && target.localName !== 'main') return;
    event.preventDefault();
    if (!event.repeat || repeats[key]) does();
  };
  document.addEventListener('keydown', onKey);
}
