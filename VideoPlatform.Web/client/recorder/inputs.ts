// Opens the screen, the camera and the microphone, and says in plain words why the browser has refused one.
import { t } from '../texts.js';
import { framesPerSecond } from './picture.ts';

export type Input = 'screen' | 'camera' | 'microphone';

export const canShareScreen = (): boolean => typeof navigator.mediaDevices?.getDisplayMedia === 'function';

export class Inputs {
  readonly #streams = new Map<Input, MediaStream>();
  readonly #turns = new Map<Input, object>();

  /** @param onEnded Called when a device is unplugged, or sharing is ended with the browser's own button. */
  constructor(readonly onEnded: (input: Input) => void) {}

  track(input: Input): MediaStreamTrack | undefined {
    const stream = this.#streams.get(input);
    return (input === 'microphone' ? stream?.getAudioTracks() : stream?.getVideoTracks())?.[0];
  }

  get screenAudio(): MediaStreamTrack | undefined {
    return this.#streams.get('screen')?.getAudioTracks()[0];
  }

  /** @throws An error with a message for the visitor. */
  async open(input: Input, deviceId = ''): Promise<void> {
    if (input !== 'screen') this.close(input); // a phone opens one camera at a time
    const turn = {};
    this.#turns.set(input, turn);
    const stream = await this.#request(input, deviceId ? { deviceId: { exact: deviceId } } : {}).catch(failure => {
      throw new Error(explain(input, failure.name));
    });
    if (this.#turns.get(input) !== turn) return stop(stream); // the choice has changed while the browser asked
    this.close(input);
    this.#streams.set(input, stream);
    this.track(input)?.addEventListener('ended', () => {
      this.close(input);
      this.onEnded(input);
    });
  }

  close(...inputs: Input[]): void {
    for (const input of inputs) {
      stop(this.#streams.get(input));
      this.#streams.delete(input);
      this.#turns.delete(input);
    }
  }

  #request(input: Input, device: MediaTrackConstraints): Promise<MediaStream> {
    const devices = navigator.mediaDevices;
    if (input === 'camera') return devices.getUserMedia({ video: { ...device, width: 1280, height: 720, frameRate: framesPerSecond } });
    // The filters for calls delay the audio and dull it. They are needed only if the speakers play a tab that is recorded too.
    if (input === 'microphone') return devices.getUserMedia({ audio: { ...device, echoCancellation: this.screenAudio !== undefined } });
    const options = {
      video: { width: { max: 1920 }, height: { max: 1920 }, frameRate: framesPerSecond },
      audio: { echoCancellation: false },
      surfaceSwitching: 'include',
    };
    return devices.getDisplayMedia(options);
  }
}

function stop(stream: MediaStream | undefined): void {
  for (const track of stream?.getTracks() ?? []) track.stop();
}

function explain(input: Input, error: string): string {
  if (input === 'screen')
    return t('No screen was shared. Try again. If the browser does not ask, allow screen recording in the settings of your computer.');
  const isRefused = error === 'NotAllowedError' || error === 'SecurityError';
  if (input === 'camera') {
    return isRefused
      ? t('The camera is blocked. Allow it with the symbol beside the address of this page, then try again.')
      : t('The camera could not be opened. Plug it in, close other programs that use it, or choose another one.');
  }
  return isRefused
    ? t('The microphone is blocked. Allow it with the symbol beside the address of this page, then try again.')
    : t('The microphone could not be opened. Plug it in, close other programs that use it, or choose another one.');
}
