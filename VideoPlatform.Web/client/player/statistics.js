import { kindOf } from './codecs.ts';

/** Fills the list of figures about playback while it is open. Returns a function that opens and closes it. */
export function statistics(player, video) {
  const list = player.querySelector('.statistics');
  const item = player.querySelector('[value=statistics]');
  let api, servedBy, timer;
  video.addEventListener('hls', ({ detail }) => {
    api = detail;
    api.on('hlsFragLoaded', (_, { networkDetails }) => {
      const header = name => networkDetails?.getResponseHeader?.(name);
      const isCached = header('X-Cache-Status') === 'HIT';
      servedBy = [header('X-Served-By'), isCached && list.dataset.cached].filter(Boolean).join(', ');
    });
  });

  const write = (name, value) => {
    const row = list.querySelector(`[data-fact=${name}]`);
    row.parentElement.hidden = !value;
    row.textContent = value;
  };
  const draw = () => {
    const level = api?.levels[api.currentLevel];
    const { droppedVideoFrames = 0, totalVideoFrames = 0 } = video.getVideoPlaybackQuality?.() ?? {};
    write('quality', level ? `${level.width} × ${level.height}${level.videoCodec ? ` ${kindOf(level)}` : ''}, ${number(level.bitrate / 1000)} kbit/s` : `${video.videoWidth} × ${video.videoHeight}`);
    write('connection', api && `${number(api.bandwidthEstimate / 1e6, 1)} Mbit/s`);
    write('buffer', `${number(ahead(video), 1)} s`);
    write('dropped', `${number(droppedVideoFrames)} / ${number(totalVideoFrames)}`);
    write('latency', player.dataset.live !== undefined && api?.latency > 0 && `${number(api.latency, 1)} s`);
    write('replica', servedBy);
  };

  const toggle = isOpen => {
    list.hidden = !isOpen;
    item.checked = isOpen;
    clearInterval(timer);
    if (!isOpen) return;
    draw();
    timer = setInterval(() => (player.isConnected ? draw() : clearInterval(timer)), 1000);
  };
  // The menu has no event for an item that was switched off.
  new MutationObserver(() => item.checked === list.hidden && toggle(item.checked)).observe(item, { attributeFilter: ['aria-checked'] });
  return () => toggle(list.hidden);
}

const number = (value, digits = 0) => value.toLocaleString(document.documentElement.lang, { minimumFractionDigits: digits, maximumFractionDigits: digits });

function ahead({ buffered, currentTime }) {
  for (let i = 0; i < buffered.length; i++)
    if (buffered.start(i) <= currentTime && currentTime <= buffered.end(i)) return buffered.end(i) - currentTime;
  return 0;
}
