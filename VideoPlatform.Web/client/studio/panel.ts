// The "Go live" panel. It never reconnects by itself: on a channel, that would put the camera on air again after its broadcast was ended.
import { t } from '../texts.js';
import { Capture } from './capture.ts';
import { WhipSession } from './whip.ts';

const panel = document.querySelector('[data-whip]') as HTMLElement;
const preview = panel.querySelector('video') as HTMLVideoElement;
const status = panel.querySelector('[role=status]') as HTMLElement;
const muted = panel.querySelector('input') as HTMLInputElement;
const [camera, screen, start, stop] = panel.querySelectorAll('button');

let capture: Capture | undefined;
let session: WhipSession | undefined;

function show(message = status.textContent) {
  status.textContent = message;
  preview.hidden = stop.hidden = !capture?.video;
  start.hidden = !capture?.video || session !== undefined;
  camera.disabled = !navigator.mediaDevices;
  screen.disabled = !navigator.mediaDevices?.getDisplayMedia;
}

async function choose(isScreen: boolean) {
  capture ??= new Capture();
  const own = capture;
  own.mute(muted.checked);
  camera.disabled = screen.disabled = true;
  try {
    await own.choose(isScreen);
    if (capture !== own || !own.video) return show();
    own.video.onended = end; // by the browser's own button
    preview.srcObject = new MediaStream([own.video]);
    await session?.show(own.video);
    if (session) return show(t('You are live.'));
    show(own.hasMicrophone ? t('Only you see this preview.') : t('Only you see this preview. There is no microphone.'));
    start.focus();
  } catch {
    const failure = t('The browser gave no access to the camera or the screen.');
    show(session ? `${failure} ${t('You are live.')}` : failure);
  }
}

async function goLive() {
  if (!capture?.video) return;
  const own: WhipSession = new WhipSession(capture.video, capture.audio, state => {
    if (session !== own) return;
    if (state === 'connected') show(t('You are live.'));
    else disconnect(t('The connection has ended, or UDP is blocked. You are not live.'));
  });
  session = own;
  show(t('Connecting…'));
  stop.focus();
  try {
    await own.open(panel.dataset.whip ?? '', panel.dataset.bearer ?? '');
  } catch (failure) {
    own.close();
    if (session === own) disconnect((failure as Error).message);
  }
}

function disconnect(message: string) {
  session?.close();
  session = undefined;
  show(message);
}

function end() {
  capture?.close();
  capture = undefined;
  preview.srcObject = null;
  disconnect(t('Stopped.'));
}

camera.onclick = () => choose(false);
screen.onclick = () => choose(true);
start.onclick = goLive;
stop.onclick = () => {
  end();
  camera.focus();
};
muted.onchange = () => capture?.mute(muted.checked);
addEventListener('beforeunload', event => session && event.preventDefault());
addEventListener('pagehide', end);
addEventListener('refreshed', () => panel.isConnected || end());
show(navigator.mediaDevices ? '' : t('Browsers allow this only over HTTPS.'));
