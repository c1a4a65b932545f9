import { canPlay } from './native.ts';
import { keepPlace } from './place.ts';
import { recovery } from './recovery.ts';

/**
 * Says in words why nothing plays, with a way to try again. hls.js has repeated its requests before it gives up. After an outage the player
 * goes on by itself, and says nothing as long as there is something to play.
 * Returns the function that loads the video again, also from another address, and continues where it was.
 */
export function failures(player, video) {
  const box = player.querySelector('.failure');
  let isCutOff = false, hasAccess = true, timer;
  const notePlace = keepPlace(video, player.dataset.live !== undefined);

  const doubtAccess = () => player.dispatchEvent(new Event('accessdoubted'));
  const say = why => {
    if (!hasAccess) return;
    for (const text of box.querySelectorAll('[data-why]')) text.hidden = text.dataset.why !== why;
    box.hidden = false;
    if (why !== 'lost') player.dispatchEvent(new Event('failure'));
    if (why === 'gone') doubtAccess();
  };
  const reload = async (isWanted = !video.paused, source = undefined) => {
    notePlace();
    clearTimeout(timer);
    box.hidden = hasAccess = true;
    video.autoplay = false; // it would also start a video that the visitor has paused
    if (source) {
      video.src = source; // loads it
      await new Promise(resolve => video.addEventListener('loadstart', resolve, { once: true }));
    } else await video.load(); // it stops a video that plays
    if (!canPlay(video)) say('unsupported');
    else if (isWanted) video.play().catch(() => {});
  };
  const reconnect = api => {
    isCutOff = true;
    if (video.readyState < 3) say('lost');
    clearTimeout(timer);
    timer = setTimeout(() => {
      if (!player.isConnected) return;
      if (api.levels.length) api.startLoad();
      else reload();
    }, 3000);
  };

  video.addEventListener('waiting', () => isCutOff && say('lost'));
  video.addEventListener('hls', ({ detail: api }) => {
    api.on('hlsFragLoaded', () => {
      if (isCutOff) box.hidden = true;
      isCutOff = false;
    });
    api.on('hlsError', (_, { fatal, type, response }) => {
      if (!fatal) return;
      if (type === 'networkError') {
        const status = response?.code ?? 0;
        if (status === 404 || status === 410) say('gone');
        else if (status === 401 || status === 403) say('refused');
        else reconnect(api);
      } else if (type !== 'mediaError') say('unplayable');
    });
  });
  recovery(video, () => say('unplayable'));
  video.addEventListener('error', () => !video.api && say('unplayable')); // browsers that play HLS themselves
  player.addEventListener('accessended', () => {
    say('withdrawn');
    hasAccess = isCutOff = false;
    notePlace();
    clearTimeout(timer);
    unload(video);
  });
  player.addEventListener('accessrestored', () => !box.hidden && reload(!hasAccess || !video.paused));
  video.addEventListener('play', () => !hasAccess && video.pause());
  box.querySelector('button').addEventListener('click', () => {
    if (hasAccess) reload(true);
    else doubtAccess(); // loading could succeed from the browser's cache
    player.focus();
  });
  if (!canPlay(video)) say('unsupported');
  return reload;
}

/** Stops a video and discards what it has buffered. */
function unload(video) {
  video.pause();
  if (document.pictureInPictureElement) document.exitPictureInPicture().catch(() => {});
  video.api?.stopLoad();
  video.api?.detachMedia();
  for (const source of video.nativeEl.querySelectorAll('source')) source.remove(); // for AirPlay
  video.nativeEl.removeAttribute('src');
  video.nativeEl.srcObject = null; // WebKit's, in a sandboxed frame
  video.nativeEl.load();
  video.pause(); // WebKit can count as playing after the reset
}
