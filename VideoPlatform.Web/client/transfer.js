// Sends a file by tus, with a token that can do nothing but this one upload. Continues by itself after what passes: a lost network, a
// server that restarts, a limit.
import { Upload } from 'tus-js-client';
import { t, translated } from './texts.js';

const endpoint = new URL('/files', location.origin).href; // on this origin, whatever the platform calls itself
const passing = ['offset-conflict', 'upload-locked', 'too-many-requests'];
const longestWaitSeconds = 30;

/**
 * @param kept The upload's token, and its address once it has one. The caller stores it.
 * @param on Called back: kept(), sent(bytes), waiting(reason), done(videoId), failed(message, status).
 * @returns A function that pauses the transfer. To continue, call this one again.
 */
export function transfer(file, kept, on) {
  let upload, timer, videoId, isPaused = false, failures = 0, furthest = 0;

  const begin = () => {
    endWait();
    upload = new Upload(file, {
      ...(kept.address ? { uploadUrl: kept.address } : { endpoint }),
      headers: { Authorization: `Bearer ${kept.token}` },
      metadata: { filename: file.name, filetype: file.type },
      chunkSize: 64 * 1024 * 1024,
      retryDelays: null, // the library gives up after the last one, and immediately without a network
      storeFingerprintForResuming: false,
      onUploadUrlAvailable: () => {
        kept.address = upload.url;
        on.kept();
      },
      onAfterResponse: (_, response) => {
        videoId = response.getHeader('X-Video-Id') ?? videoId;
        kept.until = response.getHeader('Upload-Expires') ?? kept.until;
      },
      onProgress: sent => {
        if (sent > furthest) [furthest, failures] = [sent, 0];
        on.sent(sent);
      },
      onError: fail,
      onSuccess: () => on.done(videoId),
    });
    upload.start();
  };

  const endWait = () => {
    clearTimeout(timer);
    removeEventListener('online', begin);
  };

  const fail = async ({ originalResponse: response }) => {
    const status = response?.getStatus() ?? 0;
    const body = response?.getBody() ?? '';
    const problem = body.startsWith('{') ? JSON.parse(body) : {};
    const code = problem.type?.split(':').pop();
    // The browser reports a changed file like a lost network.
    const isReadable = await file.slice(0, 1).arrayBuffer().then(() => true, () => false);
    const reason = await translated(problem.detail ?? problem.title);
    if (isPaused) return;
    if (!isReadable) return on.failed(t('The file was moved or changed. Choose it again.'));
    const isPassing = passing.includes(code) || (status >= 500 && status !== 507) || (!code && [0, 423, 429].includes(status));
    if (!isPassing) return on.failed(reason ?? t('The server answered {0}.', status), status);
    on.waiting(reason);
    const seconds = Math.max(+(response?.getHeader('Retry-After') ?? 0), 2 ** failures++);
    timer = setTimeout(begin, 1000 * Math.min(seconds, longestWaitSeconds));
    addEventListener('online', begin);
  };

  begin();
  return () => {
    isPaused = true;
    endWait();
    upload.abort();
  };
}

/** Removes what was sent of an unfinished upload. If that fails, the server does it when the upload expires. */
export function discard({ address, token }) {
  const headers = { Authorization: `Bearer ${token}`, 'Tus-Resumable': '1.0.0' };
  if (address) fetch(address, { method: 'DELETE', headers }).catch(() => {});
}
