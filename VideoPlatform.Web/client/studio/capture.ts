// Captures the camera or the screen. The microphone and the screen's audio are mixed into one track, which exists without them too.
export class Capture {
  readonly #context = new AudioContext({ sampleRate: 48_000 });
  readonly #mix = this.#context.createMediaStreamDestination();
  readonly #volume = this.#context.createGain();
  #source?: MediaStream;
  #microphone?: MediaStream;
  #isClosed = false;

  constructor() {
    const silence = new ConstantSourceNode(this.#context, { offset: 0 });
    silence.connect(this.#mix);
    silence.start();
    this.#volume.connect(this.#mix);
  }

  get video(): MediaStreamTrack | undefined {
    return this.#source?.getVideoTracks()[0];
  }

  get audio(): MediaStreamTrack {
    return this.#mix.stream.getAudioTracks()[0];
  }

  get hasMicrophone(): boolean {
    return this.#microphone !== undefined;
  }

  /** If the visitor refuses, the previous source stays. */
  async choose(isScreen: boolean): Promise<void> {
    const devices = navigator.mediaDevices;
    const source = await (isScreen
      ? devices.getDisplayMedia({ video: { width: { max: 1920 }, height: { max: 1080 }, frameRate: 30 }, audio: true })
      : devices.getUserMedia({ video: { width: 1280, height: 720, frameRate: 30 } }));
    stop(this.#source);
    this.#source = source;
    this.#listen(source, this.#mix);
    if (!this.#microphone && !this.#isClosed) {
      this.#microphone = await devices.getUserMedia({ audio: true }).catch(() => undefined);
      this.#listen(this.#microphone, this.#volume);
    }
  }

  mute(isMuted: boolean): void {
    this.#volume.gain.value = isMuted ? 0 : 1;
  }

  close(): void {
    this.#isClosed = true;
    stop(this.#source);
    stop(this.#microphone);
    void this.#context.close();
  }

  /** A permission can be granted after the visitor has stopped. */
  #listen(stream: MediaStream | undefined, to: AudioNode): void {
    if (this.#isClosed) stop(stream);
    else if (stream?.getAudioTracks().length) this.#context.createMediaStreamSource(stream).connect(to);
  }
}

function stop(stream: MediaStream | undefined): void {
  for (const track of stream?.getTracks() ?? []) track.stop();
}
