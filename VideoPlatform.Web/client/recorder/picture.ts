// Draws what is recorded. A canvas gives one size and a steady rate, also if a shared window is resized or stands still.
export const framesPerSecond = 30;

const [maxLongSide, maxShortSide] = [1920, 1080];
const cornerShare = 0.25;

/**
 * Chromium's audio mix was measured 25 to 80 ms behind a captured screen, so the screen is drawn one frame later there. A camera has a
 * delay of its own. Only browsers that are built on Chromium have this property.
 */
const hasLateAudio = 'userAgentData' in navigator;

/** One track, played off the page. */
class Layer {
  readonly video = Object.assign(document.createElement('video'), { muted: true, playsInline: true });
  readonly #sample = Object.assign(document.createElement('canvas'), { width: 160, height: 90 }).getContext('2d', {
    willReadFrequently: true,
  }) as CanvasRenderingContext2D;
  #track?: MediaStreamTrack;
  #checksum = 0;
  #changedAt = 0;

  get isShown(): boolean {
    return this.#track?.readyState === 'live' && this.video.videoWidth > 0;
  }

  show(track: MediaStreamTrack | undefined): void {
    if (track === this.#track) return;
    this.#track = track;
    this.#changedAt = performance.now();
    this.video.srcObject = track ? new MediaStream([track]) : null;
    this.#play();
  }

  /** Returns for how long the frames have been the same. It reads pixels, so call it about once a second. */
  stillSeconds(): number {
    if (!this.#track) return 0;
    this.#play(); // phones pause it during a call
    this.#sample.drawImage(this.video, 0, 0, 160, 90);
    let checksum = 0;
    for (const pixel of new Int32Array(this.#sample.getImageData(0, 0, 160, 90).data.buffer)) checksum = (checksum * 31 + pixel) | 0;
    if (checksum !== this.#checksum) [this.#checksum, this.#changedAt] = [checksum, performance.now()];
    return (performance.now() - this.#changedAt) / 1000;
  }

  #play(): void {
    if (this.#track && this.video.paused) this.video.play().catch(() => undefined); // another track has replaced it
  }
}

export class Picture {
  readonly main = new Layer();
  readonly corner = new Layer();
  isScreen = false;
  readonly #context: CanvasRenderingContext2D;
  readonly #next = document.createElement('canvas').getContext('2d', { alpha: false }) as CanvasRenderingContext2D;
  #track?: MediaStreamTrack;

  constructor(readonly canvas: HTMLCanvasElement) {
    this.#context = canvas.getContext('2d', { alpha: false }) as CanvasRenderingContext2D;
  }

  /** Returns the track to record. The canvas keeps its size until that track is stopped. */
  capture(): MediaStreamTrack {
    this.draw();
    this.#track = this.canvas.captureStream().getVideoTracks()[0];
    return this.#track;
  }

  draw(): void {
    if (this.main.isShown && this.#track?.readyState !== 'live') this.#fit(this.main.video);
    const { width, height } = this.canvas;
    const isDelayed = this.isScreen && hasLateAudio;
    if (isDelayed) this.#context.drawImage(this.#next.canvas, 0, 0);
    this.#drawMain(isDelayed ? this.#next : this.#context);
    if (this.corner.isShown) {
      const [w, h] = sizeWithin(this.corner.video, width * cornerShare, height * cornerShare);
      const margin = Math.round(height / 50);
      this.#context.drawImage(this.corner.video, width - w - margin, height - h - margin, w, h);
    }
  }

  #drawMain(context: CanvasRenderingContext2D): void {
    const { width, height } = this.canvas;
    if (context.canvas.width !== width || context.canvas.height !== height) Object.assign(context.canvas, { width, height });
    context.fillRect(0, 0, width, height);
    if (!this.main.isShown) return;
    const [w, h] = sizeWithin(this.main.video, width, height);
    context.drawImage(this.main.video, Math.round((width - w) / 2), Math.round((height - h) / 2), w, h);
  }

  #fit({ videoWidth, videoHeight }: HTMLVideoElement): void {
    const scale = Math.min(1, maxLongSide / Math.max(videoWidth, videoHeight), maxShortSide / Math.min(videoWidth, videoHeight));
    const [width, height] = [videoWidth, videoHeight].map(side => Math.max(16, 2 * Math.round((side * scale) / 2))); // for 4:2:0
    if (this.canvas.width !== width || this.canvas.height !== height) Object.assign(this.canvas, { width, height });
  }
}

function sizeWithin({ videoWidth, videoHeight }: HTMLVideoElement, width: number, height: number): number[] {
  const scale = Math.min(width / videoWidth, height / videoHeight);
  return [Math.round(videoWidth * scale), Math.round(videoHeight * scale)];
}
