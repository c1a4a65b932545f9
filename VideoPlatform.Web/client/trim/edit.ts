// What an edit keeps of a file. Times are seconds of the file, unless a function says otherwise.

export type Span = { start: number; end: number };

/** Keeps what is between its start and its end, except for the cuts. These are sorted and do not touch each other. */
export type Edit = Span & { cuts: Span[] };

/** The API's limits. */
export const maxCuts = 100;
export const minKeptSeconds = 0.5;

/** Lines of a transcript that are at most this far apart are cut together with the pause between them. */
const maxPauseSeconds = 2;

/** A line counts as cut, or as whole, if no more than this is missing to it. */
const toleranceSeconds = 0.05;

export const clamp = (value: number, min: number, max: number) => Math.max(min, Math.min(max, value));
export const toMilliseconds = (seconds: number) => Math.round(seconds * 1000) / 1000;
export const between = (one: number, other: number): Span => ({ start: Math.min(one, other), end: Math.max(one, other) });
export const lengthOf = (spans: Span[]) => spans.reduce((sum, { start, end }) => sum + end - start, 0);

const isSpan = ({ start, end }: Span) => end > start;

/** Sorts spans, and joins those that touch. */
export function merged(spans: Span[]): Span[] {
  const joined: Span[] = [];
  const rounded = spans.map(({ start, end }) => ({ start: toMilliseconds(start), end: toMilliseconds(end) }));
  for (const span of rounded.filter(isSpan).sort((one, other) => one.start - other.start)) {
    const last = joined.at(-1);
    if (last && span.start <= last.end) last.end = Math.max(last.end, span.end);
    else joined.push(span);
  }
  return joined;
}

export const within = (spans: Span[], limits: Span): Span[] =>
  spans.map(({ start, end }) => ({ start: Math.max(start, limits.start), end: Math.min(end, limits.end) })).filter(isSpan);

const withoutOne = (spans: Span[], hole: Span): Span[] => [
  ...within(spans, { start: -Infinity, end: hole.start }),
  ...within(spans, { start: hole.end, end: Infinity }),
];

export const without = (spans: Span[], holes: Span[]): Span[] => holes.reduce(withoutOne, spans);

export const keptOf = ({ start, end, cuts }: Edit): Span[] => without([{ start, end }], cuts);

export const withCut = (edit: Edit, cut: Span): Edit => ({ ...edit, cuts: merged([...edit.cuts, cut]) });

export const withoutCut = (edit: Edit, index: number): Edit => ({ ...edit, cuts: edit.cuts.filter((_, i) => i !== index) });

/** Brings a span back, and nothing else: if it lies outside the trim, what is between the two becomes a cut. */
export function withRestored(edit: Edit, span: Span): Edit {
  const outside = [
    { start: span.start, end: edit.start },
    { start: edit.end, end: span.end },
  ];
  const cuts = merged(without([...edit.cuts, ...outside], [span]));
  return { start: Math.min(edit.start, span.start), end: Math.max(edit.end, span.end), cuts };
}

/** Returns when a version shows a moment of the file. For a moment that it leaves out, that is when it shows the next one. */
export const versionTimeOf = (kept: Span[], seconds: number) => lengthOf(within(kept, { start: 0, end: seconds }));

export function fileTimeOf(kept: Span[], versionSeconds: number): number {
  let rest = versionSeconds;
  for (const { start, end } of kept) {
    if (rest < end - start) return start + rest;
    rest -= end - start;
  }
  return kept.at(-1)?.end ?? 0;
}

export function fateOf(kept: Span[], line: Span): 'kept' | 'divided' | 'cut' {
  const [left, whole] = [lengthOf(within(kept, line)), line.end - line.start];
  const tolerance = Math.min(toleranceSeconds, whole / 4);
  return left <= tolerance ? 'cut' : left >= whole - tolerance ? 'kept' : 'divided';
}

/** Returns the span of some lines of a transcript, with the short pauses towards neighbours that are cut. */
export function spanOfLines(kept: Span[], lines: Span[], first: number, last: number): Span {
  const [before, after] = [lines[first - 1], lines[last + 1]];
  const [start, end] = [lines[first].start, Math.max(...lines.slice(first, last + 1).map(line => line.end))];
  const joins = (line: Span, pause: number) => pause > 0 && pause <= maxPauseSeconds && fateOf(kept, line) === 'cut';
  return {
    start: before && joins(before, start - before.end) ? before.end : start,
    end: after && joins(after, after.start - end) ? after.start : end,
  };
}
