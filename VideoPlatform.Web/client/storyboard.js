import { secondsOf } from './time.ts';

const parsed = new Map();

export async function cues(url) {
  const response = await fetch(url);
  const text = response.ok ? await response.text() : '';
  return [...text.matchAll(/(\S+) -->.*\n(\S+?)#xywh=(\d+),(\d+),(\d+),(\d+)/g)].map(([, start, file, x, y, w, h]) => ({
    start: secondsOf(start) ?? 0,
    file: new URL(file, response.url),
    x: +x,
    y: +y,
    w: +w,
    h: +h,
  }));
}

/** Runs through a storyboard's pictures on an element, until the event on the other one. */
export async function play(element, until, end) {
  const url = new URL(element.dataset.storyboard, location.href).href;
  element.classList.add('plays');
  const picture = document.createElement('span');
  picture.className = 'storyboard';
  element.append(picture);
  let timer;
  const stop = () => {
    clearInterval(timer);
    picture.remove();
    element.classList.remove('plays');
  };
  until.addEventListener(end, stop, { once: true });
  if (!parsed.has(url)) parsed.set(url, cues(url).catch(() => []));
  const pictures = await parsed.get(url);
  if (!pictures.length || !picture.isConnected) return;
  const [{ file, w, h }] = pictures;
  const sheet = Object.assign(new Image(), { src: file });
  const isThere = await sheet.decode().then(() => true, () => false);
  if (!isThere || !picture.isConnected) return; // or the pointer has left
  const scale = Math.min(element.clientWidth / w, element.clientHeight / h);
  Object.assign(picture.style, {
    width: `${w * scale}px`,
    height: `${h * scale}px`,
    backgroundImage: `url("${file}")`,
    backgroundSize: `${sheet.naturalWidth * scale}px auto`,
  });
  const step = Math.max(1, Math.floor(pictures.length / 12));
  let i = 0;
  const draw = () => {
    const { x, y } = pictures[i % pictures.length];
    picture.style.backgroundPosition = `${-x * scale}px ${-y * scale}px`;
    i += step;
  };
  draw();
  timer = setInterval(draw, 500);
}
