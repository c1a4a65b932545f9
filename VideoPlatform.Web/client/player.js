// The player: hls.js behind a video element, media-chrome's controls around it.
import './player/labels.ts';
import 'hls-video-element';
import 'media-chrome';
import 'media-chrome/menu';
import { access } from './player/access.ts';
import { archive } from './player/archive.ts';
import { audioDescription } from './player/audio.ts';
import { beacon } from './player/beacon.ts';
import { captionStyle } from './player/caption-style.ts';
import { chapters } from './player/chapters.ts';
import { slides } from './player/slides.ts';
import { captions, speed } from './player/choices.ts';
import { codecs } from './player/codecs.ts';
import { cues } from './player/cues.ts';
import { descriptions } from './player/descriptions.ts';
import { discontinuities } from './player/discontinuities.ts';
import { isEarly, seekable } from './player/early.ts';
import { failures } from './player/failures.js';
import { focus } from './player/focus.ts';
import { keys } from './player/keys.js';
import { latency } from './player/latency.ts';
import { liveCaptions } from './player/live-captions.ts';
import { liveStart } from './player/live-start.ts';
import { menus } from './player/menus.ts';
import { moments } from './player/moments.ts';
import { nativeCaptions } from './player/native.ts';
import { next } from './player/next.ts';
import { position } from './player/position.js';
import { quality } from './player/quality.js';
import { remoteControl } from './player/remote.ts';
import { sliders } from './player/sliders.ts';
import { statistics } from './player/statistics.js';
import { token } from './player/token.ts';
import { webkit } from './player/webkit.ts';

/** Prepares players that are new on the page. */
export function start() {
  document.querySelectorAll('media-controller[data-player]:not([data-started])').forEach(prepare);
}

function prepare(player) {
  player.dataset.started = '';
  player.setAttribute('aria-label', player.dataset.title);
  player.querySelector('media-captions-button').role = 'switch'; // media-chrome gives it aria-checked, which a button must not have
  const video = player.querySelector('hls-video');
  const isLive = player.dataset.live !== undefined;
  const show = hints(player.querySelector('.hint'));
  if (!isLive) position(video, player.dataset.player, () => show('resumed'));
  keys(player, video, show, statistics(player, video), captionStyle(player, cues(player, video)));
  const reload = failures(player, video);
  finish(player, video, reload);
  const playbackToken = token(player, video, source => reload(undefined, source));
  if (playbackToken) access(player, video, playbackToken);
  chapters(player, video);
  slides(video);
  moments(player, video);
  next(player, video);
  codecs(player, video);
  quality(player, video, reload);
  menus(player);
  focus(player, video);
  sliders(player, video);
  captions(player, video);
  nativeCaptions(player, video);
  audioDescription(player, video, reload);
  liveCaptions(video);
  if (!isLive) speed(player, video);
  seekable(video);
  if (!isLive) archive(player, video, reload);
  latency(player, video);
  if (isLive) liveStart(video);
  if (isLive) discontinuities(video);
  beacon(player, video);
  const play = () => playAlone(video, () => show('muted'));
  remoteControl(player, video, play);
  if (video.autoplay) video.addEventListener('canplay', play, { once: true });
  webkit(video);
  descriptions(player, video);

  // Every load makes another hls.js. The parts above listen to it from its beginning, because a request can fail before the next event.
  let { api } = video;
  const onApi = made => {
    api = made;
    if (!api) return;
    api.capLevelToPlayerSize = true; // for Auto: more pixels than the player has are not visible
    api.config.liveDurationInfinity = isLive; // a video that is being processed only gets longer
    video.dispatchEvent(new CustomEvent('hls', { detail: api }));
  };
  Object.defineProperty(video, 'api', { get: () => api, set: onApi });
  onApi(api);
}

/** A video that began to play while it was processed goes on with the finished version, which has every quality. */
function finish(player, video, reload) {
  player.addEventListener('fresh', ({ detail }) => {
    const next = detail.querySelector('hls-video');
    const source = next.getAttribute('src');
    if (!isEarly(video.src) || isEarly(source)) return;
    video.replaceChildren(...next.children); // the storyboard
    player.dataset.captions = next.parentElement.dataset.captions ?? '[]';
    reload(undefined, source);
  });
}

/** Returns a function that shows for a moment what a key has done: one of the element's texts, a value, or both. */
function hints(element) {
  let timer;
  return (text, value = '') => {
    element.textContent = `${text ? element.dataset[text] : ''} ${value}`.trim();
    element.classList.add('on');
    clearTimeout(timer);
    timer = setTimeout(() => element.classList.remove('on'), 1000);
  };
}

/** Browsers refuse to start with sound as long as the visitor has done nothing on the page. */
function playAlone(video, onMuted) {
  video.play().catch(({ name }) => {
    if (name !== 'NotAllowedError') return;
    video.muted = true;
    onMuted();
    video.play().catch(() => {});
  });
}

start();
