// One file of the upload page: its row, its upload, and its processing afterwards.
import { ask } from './ask.js';
import { save } from './edits/save.ts';
import { follow, tell } from './live.js';
import { post } from './post.js';
import { t, translated } from './texts.js';
import { announce } from './toast.js';
import { discard, transfer } from './transfer.js';
import { size, span } from './units.js';
import { deselect, select, showPoster } from './uploaded.ts';

const uploader = document.querySelector('[data-uploader]');
const template = document.getElementById('upload-row');
const averageOver = 8000; // ms

// What the row's first button does in each state. It stays the same element, so that the keyboard's focus stays too.
const labels = {
  waiting: () => t('Pause'),
  sending: () => t('Pause'),
  paused: () => t('Resume'),
  missing: () => t('Choose the file'),
  failed: () => t('Try again'),
  duplicate: () => t('Upload anyway'),
};

function form(entries) {
  const data = new FormData();
  data.set('__RequestVerificationToken', uploader.querySelector('[name=__RequestVerificationToken]').value);
  for (const [name, value] of Object.entries(entries)) data.set(name, value);
  return data;
}

export class UploadRow {
  sent = 0;
  rate = 0;
  marks = [];

  /**
   * @param key Names the file in the browser's storage, where what is needed to continue is kept.
   * @param kept From there, if the file's upload has begun before.
   * @param file Absent after a reload, until the visitor chooses it again.
   * @param page Called back: enqueue(row), left(row), removed(row), choose(), isAlone().
   */
  constructor(key, kept, file, page) {
    Object.assign(this, { key, kept, file, page });
    this.name = file?.name ?? kept.name;
    this.size = file?.size ?? kept.size;
    this.sent = kept?.sent ?? 0;
    this.element = template.content.firstElementChild.cloneNode(true);
    this.title = this.element.querySelector('[name=title]');
    this.title.value = kept?.title ?? this.defaultTitle;
    this.visibility = this.element.querySelector('[name=visibility]');
    this.visibility.value = kept?.visibility ?? uploader.querySelector('[name=visibility]').value;
    this.button = this.element.querySelector('[data-do=next]');
    this.problem = this.element.querySelector('.problem');
    this.bar = this.element.querySelector('progress');
    this.bar.ariaLabel = t('Upload of {0}', this.name);
    this.element.querySelector('[data-do=remove]').ariaLabel = t('Remove {0}', this.name);
    this.element.querySelector('[data-do=remove]').onclick = () => this.remove();
    this.button.onclick = () => this.next();
    this.element.querySelector('[name=ids]').ariaLabel = t('Select {0}', this.name);
    this.element.querySelector('.upload-fields').addEventListener('change', () => this.describe());
    this.bar.value = this.sent / (this.size || 1); // a file can be empty
    if (file) this.become('waiting', t('Queued'));
    else this.become('missing', t('{0} % is there. Choose {1} again to continue.', Math.floor((100 * this.sent) / this.size), this.name));
  }

  get defaultTitle() {
    return this.name.replace(/\.(?=\d*[a-z])[a-z\d]{2,5}$/i, '').slice(0, 255) || this.name;
  }

  get description() {
    return { title: this.title.value.trim() || this.defaultTitle, visibility: this.visibility.value };
  }

  /** Whether leaving the page interrupts the file. */
  get isOpen() {
    return this.state === 'waiting' || this.state === 'sending';
  }

  become(state, note) {
    this.state = state;
    this.element.dataset.is = state;
    const label = labels[state];
    if (label) this.button.textContent = label();
    else if (document.activeElement === this.button) this.title.focus();
    this.button.hidden = !label;
    if (note !== undefined) this.say(note);
  }

  say(text) {
    this.element.querySelector('[data-note]').textContent = text;
  }

  next() {
    if (this.state === 'missing') this.page.choose();
    else if (this.isOpen) this.pause();
    else if (this.again) this.again();
    else this.page.enqueue(this);
  }

  pause() {
    this.stop?.();
    this.become('paused', t('Paused at {0} %', Math.floor((100 * this.sent) / this.size)));
    this.page.left(this);
  }

  /** Sends the file, from where an earlier upload of it has stopped. */
  async send() {
    this.problem.hidden = true;
    this.again = undefined;
    this.marks = [];
    this.become('sending', t('Starting'));
    const turn = (this.turn = {});
    this.element.querySelector('[data-link=duplicate]').hidden = true;
    if (!this.kept && !this.isDuplicate) {
      const { id } = await post('/web/uploads/duplicate', form({ name: this.name, size: this.size })).catch(() => ({}));
      if (this.turn !== turn || this.state !== 'sending') return;
      if (id) return this.offer(id);
    }
    if (!this.kept) {
      try {
        const told = this.description;
        const { token, expiresAt } = await post('/web/uploads', form({ size: this.size, ...told }));
        if (this.turn !== turn || this.state !== 'sending') return; // paused or removed meanwhile
        this.kept = { token, until: expiresAt, name: this.name, size: this.size, account: uploader.dataset.uploader, told };
        this.keep();
      } catch (failure) {
        return failure.isPassing ? this.waitForNetwork() : this.fail(failure.message);
      }
    }
    this.stop = transfer(this.file, this.kept, {
      kept: () => this.keep(),
      sent: bytes => this.move(bytes),
      waiting: reason => this.say(`${reason ?? t('No connection.')} ${t('The upload continues by itself.')}`),
      done: videoId => this.process(videoId),
      failed: (message, status) => {
        // The address or the token has expired.
        if (this.kept.address && [401, 403, 404, 410].includes(status)) {
          this.forget();
          return this.send();
        }
        if (status === 409) this.forget(); // the token has made a video
        this.fail(message);
      },
    });
  }

  /** The account has a video of this file. The row's button uploads it again. */
  offer(videoId) {
    this.isDuplicate = true;
    Object.assign(this.element.querySelector('[data-link=duplicate]'), { href: `/videos/${videoId}`, hidden: false });
    this.become('duplicate', t('Already uploaded'));
    announce(t('You have already uploaded {0}.', this.name));
    this.page.left(this);
  }

  waitForNetwork() {
    if (this.state !== 'sending') return;
    this.say(`${t('No connection.')} ${t('The upload continues by itself.')}`);
    const timer = setTimeout(() => this.send(), 3000);
    this.stop = () => clearTimeout(timer);
  }

  keep() {
    localStorage.setItem(this.key, JSON.stringify({ ...this.kept, ...this.description, sent: this.sent }));
  }

  forget() {
    localStorage.removeItem(this.key);
    this.kept = undefined;
  }

  move(bytes) {
    const now = performance.now();
    this.sent = bytes;
    this.marks = [...this.marks.filter(([at]) => now - at < averageOver), [now, bytes]];
    const [[since, from]] = this.marks;
    this.rate = now - since > 500 ? ((bytes - from) * 1000) / (now - since) : this.rate;
    if (this.page.isAlone()) tell(this.bar, bytes / this.size);
    else this.bar.value = bytes / this.size;
    const share = t('{0} % of {1}', Math.floor((100 * bytes) / this.size), size(this.size));
    this.say(this.rate > 0 ? `${share} · ${size(this.rate)}/s · ${t('{0} left', span((this.size - bytes) / this.rate))}` : share);
    if (now - (this.keptAt ?? 0) > 2000) {
      this.keptAt = now;
      this.keep();
    }
  }

  /** The file is stored; from here on the page is not needed any more. */
  process(videoId) {
    const { told, token } = this.kept;
    this.token = token; // with it the status of a private video can be read
    this.forget();
    this.videoId = videoId;
    [this.sent, this.rate, this.stop] = [this.size, 0, undefined];
    this.become('stored');
    if (this.page.isAlone()) announce(t('{0} is uploaded.', this.name));
    this.page.left(this);
    this.stored = { ...told };
    this.describe();
    this.follow();
  }

  follow() {
    select(this.element, this.videoId);
    // The bar starts again, for the second stage.
    Object.assign(this.bar, { value: 0, ariaLabel: t('Processing of {0}', this.name) });
    this.bar.dataset.part = 'processing';
    this.bar.previousElementSibling.textContent = t('Processing');
    this.say(t('Queued'));
    const onStatus = async ({ state, progress }) => {
      if (state === 'PROCESSING') {
        tell(this.bar, progress ?? this.bar.value);
        this.say(t('{0} %', Math.floor(100 * this.bar.value)));
      } else if (state === 'READY') this.ready();
      else if (state === 'FAILED') {
        const status = await fetch(`/video/${this.videoId}/status?token=${this.token}`).then(response => response.json()).catch(() => ({}));
        this.say(t('Failed'));
        deselect(this.element);
        // Another attempt helps against everything but the file itself.
        this.fail((await translated(status.reason)) ?? t('The video could not be processed.'), status.category === 'media' ? null : () => this.retry());
      }
    };
    this.unfollow = follow(this.videoId, onStatus, this.token);
  }

  ready() {
    this.become('ready');
    showPoster(this.element, this.videoId);
    this.bar.value = 1;
    this.say(t('Ready'));
    const links = this.element.querySelector('[data-part=links]');
    links.querySelector('[data-link=watch]').href = `/watch/${this.videoId}`;
    links.querySelector('[data-link=details]').href = `/videos/${this.videoId}`;
    links.querySelector('[data-copy]').dataset.copy = `${location.origin}/watch/${this.videoId}`;
    links.hidden = false;
    announce(t('{0} can be watched.', this.name));
  }

  async retry() {
    try {
      await post(`/web/videos/${this.videoId}/retry`, form({}));
    } catch (failure) {
      return this.fail(failure.message, this.again);
    }
    this.problem.hidden = true;
    this.become('stored');
    this.follow();
  }

  /** @param again What "Try again" does: by default the upload. Null if nothing can help. */
  fail(message, again) {
    this.again = again ?? undefined;
    this.problem.hidden = false; // first, because only changes of what is there are read aloud
    this.problem.textContent = message;
    this.become(again === null ? 'over' : 'failed');
    this.page.left(this);
  }

  /** Title and visibility can change at any time. Before the file is stored, the server has no video to change. */
  describe() {
    if (this.kept) this.keep();
    if (this.videoId) this.saving = Promise.resolve(this.saving).then(() => this.saveChanges()); // each starts from the one before
  }

  async saveChanges() {
    const changes = Object.entries(this.description).filter(([name, value]) => value !== this.stored[name]);
    if (changes.length === 0) return;
    const data = form(Object.fromEntries(changes.flatMap(([name, value]) => [[name, value], [`was.${name}`, this.stored[name]]])));
    try {
      await save(`/web/videos/${this.videoId}`, data);
      if (this.state !== 'failed' && this.state !== 'over') this.problem.hidden = true;
      for (const [name, value] of changes) {
        this.stored[name] = data.get(name);
        if (data.get(name) !== value) this[name].value = data.get(name);
      }
    } catch (failure) {
      this.problem.hidden = false;
      this.problem.textContent = failure.message;
    }
  }

  async remove() {
    const isUnfinished = !this.videoId && this.sent > 0;
    if (isUnfinished && !(await ask(t('Remove this upload? What was sent is lost.'), t('Remove')))) return;
    this.stop?.();
    this.unfollow?.();
    if (this.kept) discard(this.kept);
    this.forget();
    this.page.removed(this);
  }
}
