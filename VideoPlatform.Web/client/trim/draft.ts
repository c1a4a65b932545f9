// The edit that is being made, and its history. The form's fields hold it, so drafts.ts keeps it and the form also works without scripts.
import { t } from '../texts.js';
import { secondsOf } from '../time.ts';
import { type Edit, keptOf, lengthOf, maxCuts, minKeptSeconds, type Span, within } from './edit.ts';
import { cutsOf, exactTimeOf, shortTimeOf, textOfCuts } from './times.ts';

const maxSteps = 200;

const areSame = (one: Edit, other: Edit) =>
  JSON.stringify([one.start, one.end, one.cuts]) === JSON.stringify([other.start, other.end, other.cuts]);

/** Sends `change` for every change, also during a drag, and `settled` when a step is complete. */
export class Draft extends EventTarget {
  edit: Edit;
  kept: Span[];

  /** Why the last change was refused, if it was. */
  refusal = '';

  #settled: Edit;
  #past: Edit[] = [];
  #future: Edit[] = [];

  constructor(
    readonly form: HTMLFormElement,
    readonly fileSeconds: number,
  ) {
    super();
    this.edit = this.#settled = this.#read();
    this.kept = keptOf(this.edit);
  }

  get canUndo(): boolean {
    return this.#past.length > 0;
  }

  get canRedo(): boolean {
    return this.#future.length > 0;
  }

  /** Shows an edit, if the API would take it. All calls until `settle` are one step. */
  try(wanted: Edit): boolean {
    const edit = { ...wanted, end: Math.min(wanted.end, this.fileSeconds), cuts: within(wanted.cuts, { start: 0, end: this.fileSeconds }) };
    const [left, before] = [lengthOf(keptOf(edit)), lengthOf(this.kept)];
    if (edit.cuts.length > Math.max(maxCuts, this.edit.cuts.length)) return this.refuse(t('A video can have at most {0} cuts.', maxCuts));
    if (left < minKeptSeconds - 1e-6 && left < before) return this.refuse(t('At least half a second of the video must remain.'));
    this.#write(edit);
    return true;
  }

  settle(): void {
    if (!areSame(this.edit, this.#settled)) {
      this.#past = [...this.#past.slice(1 - maxSteps), this.#settled];
      this.#future = [];
      this.#settled = this.edit;
    }
    this.dispatchEvent(new Event('settled'));
  }

  /** Makes a change that is a step of its own. */
  apply(edit: Edit): boolean {
    const isTaken = this.try(edit);
    this.settle();
    return isTaken;
  }

  refuse(reason: string): false {
    this.refusal = reason;
    this.dispatchEvent(new Event('change'));
    return false;
  }

  undo(): boolean {
    return this.#travel(this.#past, this.#future);
  }

  redo(): boolean {
    return this.#travel(this.#future, this.#past);
  }

  /** Takes over what was typed into the fields, or what a refresh of the page has brought. Returns whether that is new. */
  follow(): boolean {
    const isNew = !areSame(this.#read(), this.edit);
    if (isNew) this.#show(this.#read());
    return isNew;
  }

  #travel(from: Edit[], to: Edit[]): boolean {
    const edit = from.pop();
    if (!edit) return false;
    to.push(this.edit);
    this.#write(edit);
    this.#settled = this.edit;
    this.settle();
    return true;
  }

  #field(name: string): HTMLInputElement {
    return this.form.elements.namedItem(name) as HTMLInputElement;
  }

  /** Reads the fields as the server does: an untouched time is exact, and so is the end of the file. */
  #read(): Edit {
    const [start, end] = ['start', 'end'].map((name, side) => {
      const { value, defaultValue, dataset } = this.#field(name);
      if (value === defaultValue && dataset.exact) return Number(dataset.exact);
      if (side && value === shortTimeOf(this.fileSeconds)) return this.fileSeconds;
      return Math.min(this.fileSeconds, secondsOf(value) ?? side * this.fileSeconds);
    });
    return { start, end, cuts: cutsOf(this.#field('cuts').value) };
  }

  #write(edit: Edit): void {
    for (const name of ['start', 'end'] as const) {
      const field = this.#field(name);
      if (edit[name] === Number(field.dataset.exact)) field.value = field.defaultValue;
      else field.value = (edit[name] === this.fileSeconds ? shortTimeOf : exactTimeOf)(edit[name]);
    }
    this.#field('cuts').value = textOfCuts(edit.cuts);
    this.#field('cuts').dispatchEvent(new Event('input', { bubbles: true }));
    this.#show(this.#read());
  }

  #show(edit: Edit): void {
    [this.edit, this.kept, this.refusal] = [edit, keptOf(edit), ''];
    this.dispatchEvent(new Event('change'));
  }
}
