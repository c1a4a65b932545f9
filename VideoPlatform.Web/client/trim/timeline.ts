// The handles of a trim. They are range inputs over thumbnails, and follow the form's fields, which also work without them.
import { cues } from '../storyboard.js';
import { secondsOf } from '../time.ts';
import { showDividedCues } from './divided.ts';
import { followPlayer, lastFrameSeconds } from './playhead.ts';
import { shortTimeOf } from './times.ts';

const minSeconds = 0.5;
const keySteps: Record<string, number> = { ArrowLeft: -0.1, ArrowDown: -0.1, ArrowRight: 0.1, ArrowUp: 0.1, PageDown: -5, PageUp: 5 };

/** Fills the part that the served version shows. What is already cut off has no thumbnails. */
async function drawFrames(strip: HTMLElement): Promise<void> {
  const address = document.querySelector<HTMLTrackElement>('hls-video track[label=thumbnails]')?.src;
  const tiles = address ? await cues(address) : [];
  if (tiles.length === 0) return;
  const sheet = Object.assign(new Image(), { src: tiles[0].file.href });
  await sheet.decode();
  const count = Math.max(1, Math.round((strip.clientWidth * tiles[0].h) / (strip.clientHeight * tiles[0].w)));
  for (let i = 0; i < count; i++) {
    const { x, y, w, h } = tiles[Math.floor(((i + 0.5) * tiles.length) / count)];
    const frame = Object.assign(document.createElement('canvas'), { width: w, height: h });
    frame.getContext('2d')?.drawImage(sheet, -x, -y);
    strip.append(frame);
  }
}

function start(): void {
  const timeline = document.querySelector<HTMLElement>('.trim-timeline[hidden]');
  const panel = timeline?.closest<HTMLElement>('[data-trim]');
  if (!timeline || !panel) return;
  const handles = [...timeline.querySelectorAll('input')];
  const field = (side: number) => panel.querySelectorAll<HTMLInputElement>('.moment input')[side];
  const [length, servedStart] = [Number(handles[0].max), Number(timeline.dataset.start)];
  const place = (name: string, seconds: number) => timeline.style.setProperty(name, `${(100 * seconds) / length}%`);
  let followed: string | undefined;

  /** Reads a field as the server does: an untouched time is exact, and so is the end of the file. */
  function secondsAt(side: number): number {
    const { value, defaultValue, dataset } = field(side);
    if (value === defaultValue && dataset.exact) return Number(dataset.exact);
    return side && value === shortTimeOf(length) ? length : (secondsOf(value) ?? side * length);
  }

  function follow(): void {
    if (!timeline?.isConnected) return;
    const times = `${secondsAt(0)} ${secondsAt(1)}`;
    if (times === followed) return;
    followed = times;
    for (const [side, handle] of handles.entries()) {
      handle.valueAsNumber = secondsAt(side);
      handle.setAttribute('aria-valuetext', shortTimeOf(handle.valueAsNumber));
      place(side ? '--end' : '--start', handle.valueAsNumber);
    }
    showDividedCues(handles[0].valueAsNumber, handles[1].valueAsNumber < length ? handles[1].valueAsNumber : undefined);
  }

  function move(side: number, wanted: number): void {
    const [earliestEnd, latestStart] = [handles[0].valueAsNumber + minSeconds, handles[1].valueAsNumber - minSeconds];
    const [min, max] = side ? [Math.ceil(earliestEnd * 10) / 10, length] : [0, Math.floor(latestStart * 10) / 10];
    field(side).value = shortTimeOf(Math.max(0, Math.min(max, Math.max(min, wanted))));
    const seconds = secondsAt(side);
    handles[side].valueAsNumber = seconds;
    field(side).dispatchEvent(new Event('input', { bubbles: true }));
    follow();
    const video = document.querySelector<HTMLVideoElement>('hls-video');
    if (!video?.readyState) return;
    video.pause();
    video.currentTime = Math.max(0, seconds - servedStart - side * lastFrameSeconds);
  }

  for (const [side, handle] of handles.entries()) {
    handle.addEventListener('input', () => move(side, handle.valueAsNumber));
    handle.addEventListener('keydown', event => {
      if (!keySteps[event.key] || event.altKey) return;
      event.preventDefault(); // the browser's step is a hundredth of the video
      move(side, handle.valueAsNumber + keySteps[event.key]);
    });
  }
  panel.addEventListener('change', follow);
  addEventListener('refreshed', follow);
  place('--served-start', servedStart);
  place('--served-end', Number(timeline.dataset.end));
  timeline.hidden = false;
  follow();
  followPlayer();
  drawFrames(timeline.firstElementChild as HTMLElement).catch(() => undefined); // the handles work without thumbnails
}

addEventListener('refreshed', start);
start();
