// Follows the visitor's choice of sources and devices, and feeds the picture and the sound with them.
import { keep, keptAt } from '../kept.js';
import { t } from '../texts.js';
import { canShareScreen, type Input, Inputs } from './inputs.ts';
import { Picture } from './picture.ts';
import { Sound } from './sound.ts';

type Device = 'camera' | 'microphone';

const sourceKey = 'recorder-source';
const noDevice = 'none';

export class Preview {
  readonly picture: Picture;
  readonly inputs = new Inputs(input => this.#lose(input));
  /** Why a chosen input is missing. */
  readonly failures = new Map<Input, string>();
  /** Browsers start audio only after a click. */
  sound?: Sound;
  isOpen = false;
  #requests = 0;

  /** @param onChange Called when the inputs have changed. */
  constructor(
    readonly root: HTMLElement,
    readonly onChange: () => void,
  ) {
    this.picture = new Picture(root.querySelector('canvas') as HTMLCanvasElement);
    for (const choice of root.querySelectorAll<HTMLInputElement>('[name=source]')) {
      if (choice.value !== 'camera' && !canShareScreen()) choice.closest('label')?.remove();
      else if (choice.value === keptAt(sourceKey) || !canShareScreen()) choice.checked = true;
    }
    root.addEventListener('change', event => this.#follow((event.target as HTMLInputElement).name));
    navigator.mediaDevices.addEventListener('devicechange', () => this.#listDevices());
    void this.#listDevices();
  }

  get source(): string {
    return this.root.querySelector<HTMLInputElement>('[name=source]:checked')?.value ?? 'camera';
  }

  /** The input that fills the picture. */
  get main(): Input {
    return this.source === 'camera' ? 'camera' : 'screen';
  }

  get isReady(): boolean {
    return this.inputs.track(this.main) !== undefined;
  }

  /** Whether a device is being opened, for example in place of another. */
  get isOpening(): boolean {
    return this.#requests > 0;
  }

  get expectsSound(): boolean {
    return this.#list('microphone').value !== noDevice || this.inputs.screenAudio !== undefined;
  }

  /** Call it in a click, which browsers require for sharing a screen. */
  async open(keepsScreen = false): Promise<void> {
    this.isOpen = true;
    this.sound ??= new Sound();
    this.failures.clear();
    if (this.source === 'camera') this.inputs.close('screen');
    else if (!keepsScreen || !this.isReady) await this.#open('screen');
    if (this.source === 'screen') this.inputs.close('camera');
    else if (this.source === 'camera' || this.isReady) await this.#open('camera');
    if (this.isReady) await this.#open('microphone');
    else this.inputs.close('camera', 'microphone');
    this.#connect();
  }

  close(): void {
    this.isOpen = false;
    this.inputs.close('screen', 'camera', 'microphone');
    this.failures.clear();
    this.#connect();
  }

  async #follow(field: string): Promise<void> {
    if (field === 'source') keep(sourceKey, this.source);
    if (this.isOpen && (field === 'source' || (field === this.main && !this.isReady))) await this.open(true);
    else if (this.isReady && (field === 'camera' || field === 'microphone')) await this.#open(field);
    this.#connect();
  }

  async #open(input: Input): Promise<void> {
    const device = input === 'screen' ? '' : this.#list(input).value;
    this.failures.delete(input);
    if (device === noDevice) return this.inputs.close(input);
    this.#requests++;
    await this.inputs.open(input, device).catch(failure => this.inputs.track(input) ?? this.failures.set(input, failure.message));
    this.#requests--;
    await this.#listDevices(); // they have names only now
  }

  #lose(input: Input): void {
    if (input === 'screen') this.inputs.close('camera', 'microphone');
    if (input === 'camera') this.failures.set(input, t('The camera was disconnected. Plug it in again, or choose another one.'));
    if (input === 'microphone') this.failures.set(input, t('The microphone was disconnected. Plug it in again, or choose another one.'));
    this.#connect();
  }

  #connect(): void {
    this.picture.isScreen = this.main === 'screen';
    this.picture.main.show(this.inputs.track(this.main));
    this.picture.corner.show(this.source === 'both' ? this.inputs.track('camera') : undefined);
    this.sound?.listen([this.inputs.track('microphone'), this.inputs.screenAudio].filter(track => track !== undefined));
    this.onChange();
  }

  #list(device: Device): HTMLSelectElement {
    return this.root.querySelector(`[name=${device}]`) as HTMLSelectElement;
  }

  /** Also opens a device again that has come back. One that was chosen and is missing stays chosen: no other records unasked. */
  async #listDevices(): Promise<void> {
    const all = (await navigator.mediaDevices.enumerateDevices()).filter(device => device.label && device.deviceId !== 'default');
    for (const [device, kind] of Object.entries({ camera: 'videoinput', microphone: 'audioinput' }) as [Device, string][]) {
      const list = this.#list(device);
      const found = all.filter(each => each.kind === kind);
      const added = found.filter(each => ![...list.options].some(option => option.value === each.deviceId && !option.disabled));
      for (const option of [...list.options].filter(each => each.value && each.value !== noDevice)) {
        option.disabled = !found.some(each => each.deviceId === option.value);
        if (option.disabled && !option.selected) option.remove();
      }
      const listed = [...list.options].map(option => option.value);
      list.append(...added.filter(each => !listed.includes(each.deviceId)).map(each => new Option(each.label, each.deviceId)));
      if (this.failures.has(device) && added.some(each => [each.deviceId, ''].includes(list.value))) void this.#follow(device);
    }
  }
}
