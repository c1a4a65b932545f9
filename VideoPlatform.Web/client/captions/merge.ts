// Merges the visitor's corrections into a track that was saved elsewhere meanwhile.
import type { Conflict } from '../edits/conflicts.ts';
import { t } from '../texts.js';
import { timeOf } from '../time.ts';
import { type Cue, unescaped } from './cues.ts';

/** A cue in the editor, with the stored one that it began as. A new cue has none. */
export type EditedCue = Cue & { was?: Cue };

/** Undefined is a cue that was removed, or not added yet. */
type Versions = { was?: Cue; mine?: Cue; theirs?: Cue };

const timesOf = (cue: Cue) => `${timeOf(cue.start)} – ${timeOf(cue.end)}`;
const textOf = (cue: Cue) => cue.text;
const wholeOf = (cue?: Cue) => (cue ? `${timesOf(cue)}\n${cue.text}` : '');

export const edited = (stored: Cue[]): EditedCue[] => stored.map(cue => ({ ...cue, was: cue }));

/** Cues have no ids. Finds each one again by its times and text, or else by one of the two. */
function align(before: Cue[], mine: EditedCue[], theirs: Cue[]): Versions[] {
  const own = new Map(mine.map(cue => [cue.was, cue]));
  const all: Versions[] = before.map(was => ({ was, mine: own.get(was) }));
  const free = new Set(theirs);
  for (const keyOf of [wholeOf, textOf, timesOf]) {
    const byKey = new Map<string, Cue[]>();
    for (const cue of free) byKey.set(keyOf(cue), [...(byKey.get(keyOf(cue)) ?? []), cue]);
    for (const versions of all) {
      versions.theirs ??= versions.was && byKey.get(keyOf(versions.was))?.shift();
      if (versions.theirs) free.delete(versions.theirs);
    }
  }
  const added = new Set([...free].map(wholeOf));
  return [
    ...all,
    ...[...free].map(cue => ({ theirs: cue })),
    ...mine.filter(cue => !cue.was && !added.has(wholeOf(cue))).map(cue => ({ mine: cue })),
  ];
}

function isConflict({ was, mine, theirs }: Versions): boolean {
  const allDiffer = (keyOf: (cue: Cue) => string) => new Set([was, mine, theirs].map(cue => cue && keyOf(cue))).size === 3;
  return mine && theirs ? allDiffer(textOf) || allDiffer(timesOf) : allDiffer(wholeOf);
}

function combine(versions: Versions, keepsMine: boolean): Cue | undefined {
  const { was, mine, theirs } = versions;
  const source = (keyOf: (cue: Cue) => string) => {
    const isChanged = (cue?: Cue) => (cue && keyOf(cue)) !== (was && keyOf(was));
    return isChanged(mine) && (keepsMine || !isChanged(theirs)) ? mine : theirs;
  };
  if (!mine || !theirs) return source(wholeOf);
  const { start, end } = source(timesOf) ?? theirs;
  return { ...theirs, start, end, text: (source(textOf) ?? theirs).text };
}

/** Returns the cues with the changes of both, or undefined if the visitor does not choose between two changes of one cue. */
export async function merge(before: Cue[], mine: EditedCue[], theirs: Cue[]): Promise<EditedCue[] | undefined> {
  const all = align(before, mine, theirs);
  const disputed = all.filter(isConflict);
  const sideOf = (cue?: Cue) => ({ text: cue ? unescaped(wholeOf(cue)) : t('Removed.') });
  const conflicts = disputed.map(
    (each): Conflict => ({
      label: t('The cue at {0}', timeOf(each.was?.start ?? 0)),
      mine: sideOf(each.mine),
      theirs: sideOf(each.theirs),
    }),
  );
  const keepsMine = conflicts.length > 0 ? await (await import('../edits/conflicts.ts')).choose(conflicts) : [];
  if (!keepsMine) return undefined;
  return all
    .flatMap(versions => {
      const cue = combine(versions, keepsMine[disputed.indexOf(versions)] ?? true);
      return cue ? [{ ...cue, was: versions.theirs }] : [];
    })
    .sort((one, other) => one.start - other.start);
}
