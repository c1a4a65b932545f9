// Mixes the microphone and a shared tab's audio into one track, which goes on when a device is unplugged or replaced.
import { Lag } from './lag.ts';

export class Sound {
  readonly #context = new AudioContext();
  readonly #mix = new GainNode(this.#context);
  readonly #meter = new AnalyserNode(this.#context, { fftSize: 4096 });
  readonly #samples = new Float32Array(this.#meter.fftSize);
  readonly #sources = new Map<MediaStreamTrack, AudioNode>();
  /** Unset while the mix catches up. */
  #lag?: Lag = new Lag();

  constructor() {
    const silence = new ConstantSourceNode(this.#context, { offset: 0 }); // a mix without any input would send no samples
    silence.connect(this.#mix).connect(this.#meter);
    silence.start();
  }

  /** False on a computer without any audio output, where Firefox does not start a context, and on a phone during a call. */
  get isRunning(): boolean {
    return this.#context.state === 'running';
  }

  /** The mix's own time, or undefined if it does not run. */
  get seconds(): number | undefined {
    return this.isRunning ? this.#context.currentTime : undefined;
  }

  listen(tracks: MediaStreamTrack[]): void {
    for (const [track, source] of this.#sources) {
      if (tracks.includes(track)) continue;
      source.disconnect();
      this.#sources.delete(track);
    }
    for (const track of tracks.filter(each => !this.#sources.has(each))) {
      const source = this.#context.createMediaStreamSource(new MediaStream([track]));
      source.connect(this.#mix);
      this.#sources.set(track, source);
    }
    this.wake();
  }

  wake(): void {
    if (!this.isRunning) this.#context.resume().catch(() => undefined);
  }

  /** Returns the track to record: the mix, or else the first source as it is. */
  capture(): MediaStreamTrack | undefined {
    if (!this.isRunning) return [...this.#sources.keys()][0]?.clone();
    const destination = this.#context.createMediaStreamDestination();
    this.#mix.connect(destination);
    return destination.stream.getAudioTracks()[0];
  }

  /** Returns the peak of the last tenth of a second, from 0 to 1. */
  peak(): number {
    if (!this.isRunning) return 0;
    this.#meter.getFloatTimeDomainData(this.#samples);
    let peak = 0;
    for (const sample of this.#samples) peak = Math.max(peak, Math.abs(sample));
    return peak;
  }

  /** Keeps the audio in step with the picture. Call it for every frame. */
  async keepUp(peak: number): Promise<void> {
    if (!this.isRunning || !this.#lag?.isDue(this.#context, peak)) return;
    this.#lag = undefined;
    await Promise.allSettled([...this.#sources.keys()].map(restartDevice));
    const tracks = [...this.#sources.keys()];
    this.listen([]); // Chromium's late samples are in the sources
    this.listen(tracks);
    this.#lag = new Lag();
  }

  /** Plays a short tone on the speakers, and not into the mix. */
  chime(): void {
    const [tone, volume] = [new OscillatorNode(this.#context, { frequency: 660 }), new GainNode(this.#context, { gain: 0.2 })];
    tone.connect(volume).connect(this.#context.destination);
    volume.gain.setTargetAtTime(0, this.#context.currentTime + 0.2, 0.05);
    tone.start();
    tone.stop(this.#context.currentTime + 0.5);
  }
}

/** Firefox's late samples are in the device's stream, which it replaces when the channels change. Opening it again could need a prompt. */
async function restartDevice(track: MediaStreamTrack): Promise<void> {
  if (track.getSettings().channelCount !== 2) return;
  const constraints = track.getConstraints();
  await track.applyConstraints({ ...constraints, channelCount: 1 });
  if (track.getSettings().channelCount === 1) await new Promise(resolve => setTimeout(resolve, 100)); // or both changes cancel out
  await track.applyConstraints({ ...constraints, channelCount: 2 });
}
