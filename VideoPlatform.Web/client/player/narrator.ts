// Says a text with one of the browser's voices. Without one, it shows the text in a live region, which screen readers announce.
import { inLanguage } from '../captions/shown.ts';

export interface Narrator {
  /** Always resolves, whatever the browser's speech does. */
  say(text: string, signal: AbortSignal): Promise<void>;
  clear(): void;
}

const startWithinMs = 4000;

/** At most 160 characters, which fit a phone's player: the rest, or up to the last end of a sentence, or of a word. */
const piece = /.{1,160}$|.{1,159}(?:[.!?] |[。！？])|.{1,159} |.{1,160}/gu;

/** About 14 letters a second. A character that is a syllable counts as three. */
const readingMs = (text: string) => 1500 + 70 * text.replace(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/gu, '...').length;

/** eSpeak lists many variants of each voice, such as "German+whisper", in no order. */
const rankOf = (voice: SpeechSynthesisVoice) => (voice.default ? 0 : voice.name.includes('+') ? 2 : 1);

function voiceOf(language: string): SpeechSynthesisVoice | undefined {
  const voices = (window.speechSynthesis?.getVoices() ?? [])
    .map(voice => ({ voice, language: voice.lang.replaceAll('_', '-') }))
    .sort((a, b) => rankOf(a.voice) - rankOf(b.voice));
  const local = voices.filter(({ voice }) => voice.localService); // the others send the text to a server
  return (inLanguage(local, [language]) ?? inLanguage(voices, [language]))?.voice;
}

/** Resolves to whether it was spoken. */
function speak(utterance: SpeechSynthesisUtterance, signal: AbortSignal): Promise<boolean> {
  return new Promise(resolve => {
    const end = (wasSpoken: boolean) => {
      clearTimeout(timer);
      signal.removeEventListener('abort', abort);
      utterance.onstart = utterance.onend = utterance.onerror = null;
      resolve(wasSpoken);
    };
    const cancel = (wasSpoken: boolean) => {
      end(wasSpoken);
      speechSynthesis.cancel();
    };
    const abort = () => cancel(false);
    let timer = setTimeout(abort, startWithinMs);
    signal.addEventListener('abort', abort);
    utterance.onstart = () => {
      clearTimeout(timer);
      timer = setTimeout(cancel, (3 * readingMs(utterance.text)) / Math.min(1, utterance.rate), true);
    };
    utterance.onend = () => end(true);
    utterance.onerror = () => end(false);
    speechSynthesis.speak(utterance);
  });
}

export function narrator(video: HTMLVideoElement, region: HTMLElement, lang: string): Narrator {
  voiceOf(lang); // browsers load their voices after the first request

  async function sayPiece(text: string, signal: AbortSignal) {
    const { muted, volume, playbackRate: rate } = video;
    const voice = muted || !volume ? undefined : voiceOf(lang);
    if (voice && (await speak(Object.assign(new SpeechSynthesisUtterance(text), { voice, lang, volume, rate }), signal))) return;
    if (signal.aborted) return;
    region.replaceChildren(Object.assign(document.createElement('p'), { textContent: text, lang, dir: 'auto' }));
    await new Promise(resolve => setTimeout(resolve, readingMs(text) / rate));
  }

  return {
    async say(text, signal) {
      for (const each of text.replace(/\s+/g, ' ').match(piece) ?? []) if (!signal.aborted) await sayPiece(each, signal);
    },
    clear: () => region.replaceChildren(),
  };
}
