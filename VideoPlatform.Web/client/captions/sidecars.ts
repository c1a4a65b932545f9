// Caption files on the upload page. talk.en.srt waits for talk.mp4, and is sent as soon as that is stored.
import { post } from '../post.js';
import { t } from '../texts.js';
import { languageOf } from './names.ts';
import { partOf } from './page.ts';

type Upload = { name: string; videoId?: string; element: HTMLElement };
type Sidecar = { file: File; note: HTMLElement };

const maxBytes = 10_000_000;
const waiting = new Map<string, Sidecar>();
let sending = 0;

const stemOf = (name: string) =>
  name
    .normalize()
    .toLowerCase()
    .replace(/\.[^.]*$/, '');

export const isSidecar = (file: File) => /\.(srt|vtt|ass|ssa)$/i.test(file.name);
export const isSendingSidecars = () => sending > 0;

export function addSidecar(file: File): void {
  const note = waiting.get(file.name)?.note ?? Object.assign(document.createElement('p'), { role: 'status' });
  waiting.set(file.name, { file, note });
}

/** Must be called whenever an upload is added, stored or removed. */
export function attachSidecars(uploads: Upload[]): void {
  for (const sidecar of waiting.values()) {
    const { file, note } = sidecar;
    const match = uploads
      .map(upload => ({ upload, language: languageFor(stemOf(file.name), stemOf(upload.name)) }))
      .sort((a, b) => stemOf(a.upload.name).length - stemOf(b.upload.name).length)
      .findLast(each => each.language);
    const place = match?.upload.element ?? partOf(document, '[data-sidecars]');
    if (note.parentElement !== place) place.append(note);
    if (!match?.language) say(sidecar, 'notice warn', t('Add a video of the same name, such as talk.mp4 for talk.en.srt.'));
    else if (!match.upload.videoId) say(sidecar, 'quiet-text', t('The captions are added after the upload.'));
    else {
      waiting.delete(file.name);
      send(sidecar, match.upload.videoId, match.language);
    }
  }
}

/** Returns undefined if the captions belong to another video: talk.2.en.srt is not for talk.mp4. */
function languageFor(captions: string, video: string): string | undefined {
  if (!captions.startsWith(video)) return undefined;
  const rest = captions.slice(video.length).replace(/^\.(mp4|mov|mkv|webm|avi)\b/, '');
  if (!rest) return 'und';
  return /^[ ._-]+[^.]+(\.(sdh|cc|forced))?$/.test(rest) ? languageOf(rest.replace(/^[ ._-]+/, '').split('.')) : undefined;
}

function say({ file, note }: Sidecar, look: string, text: string): void {
  Object.assign(note, { className: `sidecar ${look}`, textContent: `${file.name}: ${text}` });
}

async function send(sidecar: Sidecar, videoId: string, language: string): Promise<void> {
  if (sidecar.file.size > maxBytes) return say(sidecar, 'problem', t('A caption file can have at most 10 MB.'));
  const token = partOf<HTMLInputElement>(document, '[name=__RequestVerificationToken]');
  const data = new FormData();
  data.set(token.name, token.value);
  data.set('language', language);
  data.set('file', sidecar.file);
  say(sidecar, 'quiet-text', t('Adding the captions…'));
  sending++;
  try {
    await post(`/web/videos/${videoId}/captions`, data);
    say(sidecar, 'quiet-text', t('Captions added.'));
  } catch (failure) {
    say(sidecar, 'problem', (failure as Error).message);
    const again = Object.assign(document.createElement('button'), { type: 'button', className: 'quiet', textContent: t('Try again') });
    again.onclick = () => send(sidecar, videoId, language);
    sidecar.note.append(again);
  } finally {
    sending--;
  }
}
