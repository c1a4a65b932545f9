// Pauses the video at each description until it has been said.
import type { Narrator } from './narrator.ts';

export interface Description {
  start: number;
  text: string;
}

/** Seconds within which positions count as the same. hls.js seeks by less at the start and across gaps. */
const near = 0.5;

/** Runs until the signal ends it. The descriptions are in order. */
export function narrate(
  player: HTMLElement,
  video: HTMLVideoElement,
  loading: Promise<Description[]>,
  narrator: Narrator,
  signal: AbortSignal,
): void {
  let all: Description[] = [];
  let position = video.currentTime;
  /** Descriptions that start later are still to be said. */
  let saidUntil = position - near;
  let held: { speech: AbortController; until: number } | undefined;
  let timer: number | undefined;

  // The end starts the countdown to a playlist's next video, so the last words come before it.
  const secondsTo = ({ start }: Description) => Math.min(start, video.duration - near) - video.currentTime;

  function check() {
    clearTimeout(timer);
    if (signal.aborted || held || video.seeking || video.readyState < HTMLMediaElement.HAVE_CURRENT_DATA) return;
    position = video.currentTime;
    const coming = all.filter(({ start }) => start > saidUntil);
    if (video.paused || !coming.length) return;
    const due = coming.filter(each => secondsTo(each) <= 0);
    if (due.length) void hold(due);
    else timer = setTimeout(check, Math.max(20, (1000 * secondsTo(coming[0])) / video.playbackRate)); // timeupdate can be 250 ms late
  }

  async function hold(due: Description[]) {
    video.pause();
    const speech = new AbortController();
    held = { speech, until: due[due.length - 1].start };
    for (const { text } of due) await narrator.say(text, speech.signal);
    if (!speech.signal.aborted) goOn();
  }

  /** Leaves the video paused. The description is repeated when it plays. */
  function interrupt() {
    held?.speech.abort();
    held = undefined;
  }

  function goOn() {
    narrator.clear();
    if (!held) return;
    saidUntil = held.until;
    interrupt();
    if (video.paused && video.currentTime < video.duration && player.isConnected) video.play().catch(() => {});
  }

  function onSeeking() {
    if (Math.abs(video.currentTime - position) < near) return;
    goOn();
    position = video.currentTime;
    saidUntil = position - near;
  }

  // A paused video has no event for another pause, such as from the page around an embed.
  const { pause } = video;
  video.pause = () => {
    if (video.paused) interrupt();
    pause.call(video);
  };
  signal.addEventListener('abort', () => {
    video.pause = pause;
    goOn();
  });
  for (const type of ['timeupdate', 'playing', 'seeked']) video.addEventListener(type, check, { signal });
  video.addEventListener('seeking', onSeeking, { signal });
  // WebKitGTK can start by itself, which webkit.ts undoes first.
  video.addEventListener('play', () => setTimeout(() => video.paused || goOn()), { signal });
  player.addEventListener('accessended', narrator.clear, { signal });
  addEventListener('keydown', ({ key }) => key === 'Escape' && interrupt(), { signal });
  addEventListener('pagehide', interrupt, { signal }); // speech can outlast its page
  void loading.then(loaded => {
    all = loaded;
    check();
  });
}
