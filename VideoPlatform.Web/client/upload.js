// The upload page: files are dropped anywhere or chosen, wait for their turn, and are sent two at a time.
import { addSidecar, attachSidecars, isSendingSidecars, isSidecar } from './captions/sidecars.ts';
import { t } from './texts.js';
import { announce, toast } from './toast.js';
import { size, span } from './units.js';
import { UploadRow } from './upload-row.js';

const atOnce = 2;
const uploader = document.querySelector('[data-uploader]');
const list = uploader.querySelector('.uploads');
const input = uploader.querySelector('input[type=file]');
const total = uploader.querySelector('.total');
const rows = new Map();
const running = new Set();
let queue = [];

// Each account keeps its choice, so that next week's lecture is as private as this one. The options go from wide to narrow.
const visibility = uploader.querySelector('[name=visibility]');
const choice = `visibility:${uploader.dataset.uploader}`;
const remembered = [...visibility.options].findIndex(option => option.value === localStorage.getItem(choice));
visibility.selectedIndex = Math.max(visibility.selectedIndex, remembered);
visibility.addEventListener('change', () => localStorage.setItem(choice, visibility.value));

const page = {
  enqueue(row) {
    row.become('waiting', t('Queued'));
    queue.push(row);
    next();
  },
  left(row) {
    running.delete(row);
    queue = queue.filter(other => other !== row);
    next();
  },
  removed(row) {
    const neighbour = row.element.nextElementSibling ?? row.element.previousElementSibling;
    if (rows.get(row.key) === row) rows.delete(row.key);
    row.element.remove();
    page.left(row);
    (neighbour?.querySelector('[data-do=remove]') ?? input).focus();
  },
  choose: () => input.click(),
  /** Whether the row's own steps are worth reading aloud. */
  isAlone: () => rows.size === 1,
};

function next() {
  while (running.size < atOnce && queue.length) {
    const row = queue.shift();
    running.add(row);
    row.send();
  }
  attachSidecars([...rows.values()]);
  summarize();
}

function add(files) {
  for (const file of [...files].filter(file => !isSidecar(file))) {
    const key = `upload:${file.name}:${file.size}:${file.lastModified}`;
    const known = rows.get(key);
    if (known?.videoId) rows.delete(key); // it is sent again, as another video
    else if (known?.file) {
      toast(t('{0} is in the list already.', file.name));
      continue;
    }
    const row = new UploadRow(key, known?.kept, file, page);
    if (known && !known.videoId) known.element.replaceWith(row.element);
    else list.append(row.element);
    rows.set(key, row);
    page.enqueue(row);
  }
  [...files].filter(isSidecar).forEach(addSidecar); // after the videos, or an earlier one of the same name would get them
  next();
}

// After a reload the browser does not have the files any more. What was sent of them is still there.
for (const key of Object.keys(localStorage).filter(key => key.startsWith('upload:'))) {
  const kept = JSON.parse(localStorage.getItem(key));
  if (!(new Date(kept.until) > Date.now())) localStorage.removeItem(key);
  else if (kept.account === uploader.dataset.uploader) {
    const row = new UploadRow(key, kept, null, page);
    rows.set(key, row);
    list.append(row.element);
  }
}

const isMedia = file => /^(video|audio)\//.test(file.type) || input.accept.split(',').some(end => file.name.toLowerCase().endsWith(end));

async function filesIn(entry) {
  if (entry.isFile) return [await new Promise((resolve, reject) => entry.file(resolve, reject))].filter(isMedia);
  const reader = entry.createReader();
  const found = [];
  for (let some; !some || some.length > 0; found.push(...some)) some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
  return (await Promise.all(found.map(filesIn))).flat();
}

input.addEventListener('change', () => {
  add(input.files);
  input.value = '';
});
addEventListener('dragover', event => {
  event.preventDefault();
  uploader.classList.toggle('over', event.dataTransfer.types.includes('Files'));
});
addEventListener('dragleave', event => event.relatedTarget || uploader.classList.remove('over'));
addEventListener('drop', async event => {
  event.preventDefault();
  uploader.classList.remove('over');
  const { files, items } = event.dataTransfer;
  const folders = [...items].map(item => item.webkitGetAsEntry?.()).filter(entry => entry?.isDirectory);
  const names = new Set(folders.map(folder => folder.name));
  add([...files].filter(file => !names.has(file.name)));
  for (const folder of folders) add(await filesIn(folder));
});
addEventListener('beforeunload', event => (isSendingSidecars() || [...rows.values()].some(row => row.isOpen)) && event.preventDefault());

// Other pages open beside this one while it sends.
list.addEventListener('click', event => {
  const link = event.target.closest('a');
  if (link) link.target = running.size ? '_blank' : '';
});

const pauseAll = total.querySelector('button');
pauseAll.onclick = () => {
  const open = [...rows.values()].filter(row => row.isOpen);
  if (open.length) open.reverse().forEach(row => row.pause()); // the last first, so that none takes the turn of another
  else [...rows.values()].filter(row => row.state === 'paused').forEach(row => page.enqueue(row));
};

let told = 0;

function summarize() {
  const all = [...rows.values()].filter(row => row.file);
  total.hidden = all.length < 2;
  if (total.hidden) return;
  const sum = of => all.reduce((before, row) => before + of(row), 0);
  const [bytes, sent, rate] = [sum(row => row.size), sum(row => row.sent), sum(row => (row.state === 'sending' ? row.rate : 0))];
  const stored = all.filter(row => row.videoId).length;
  const left = rate > 0 ? ` · ${size(rate)}/s · ${t('{0} left', span((bytes - sent) / rate))}` : '';
  total.querySelector('strong').textContent = t('{0} of {1} uploaded|{0} of {1} uploaded', stored, all.length) + left;
  total.querySelector('progress').value = sent / (bytes || 1);
  pauseAll.hidden = !all.some(row => row.isOpen || row.state === 'paused');
  pauseAll.textContent = all.some(row => row.isOpen) ? t('Pause all') : t('Resume all');
  if (stored > told) announce(t('{0} of {1} uploaded|{0} of {1} uploaded', stored, all.length));
  told = stored;
}

setInterval(() => running.size && summarize(), 1000);
