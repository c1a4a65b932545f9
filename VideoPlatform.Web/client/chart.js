// Draws how figures of the page have changed. The platform keeps no history for clients, so this tab does, for an hour.
const hour = 3600e3;
const figure = document.querySelector('[data-chart]');
const names = figure.dataset.chart.split(' ');
let samples = JSON.parse(sessionStorage.getItem('chart') ?? '[]');

function draw() {
  const now = Date.now();
  const values = names.map(name => +document.querySelector(`[data-sample=${name}]`)?.dataset.value);
  samples = [...samples.filter(([at]) => now - at < hour), [now, ...values]];
  sessionStorage.setItem('chart', JSON.stringify(samples));
  const [[begin]] = samples;
  const highest = Math.max(4, ...samples.flatMap(([, ...values]) => values));
  const { width, height } = figure.querySelector('svg').viewBox.baseVal;
  for (const [i, line] of figure.querySelectorAll('polyline').entries()) {
    const points = samples.map(([at, ...values]) => [((at - begin) / Math.max(now - begin, 1)) * width, height - (values[i] / highest) * height]);
    line.setAttribute('points', points.map(point => point.map(Math.round).join()).join(' '));
  }
  figure.querySelector('[data-highest]').textContent = highest;
  const time = figure.querySelector('time');
  time.dateTime = new Date(begin).toISOString();
  time.textContent = new Date(begin).toLocaleTimeString(document.documentElement.lang, { timeStyle: 'short' });
  figure.hidden = samples.length < 2;
}

draw();
addEventListener('refreshed', draw);
