import type { Body, Build } from './build.ts';
import { fileCodes } from './file-codes.ts';
import { lineDiff } from './line-diff.ts';
import { type FileCode, type LineSigns, lineSigns, noSigns } from './line-signs.ts';
import { pairedFiles } from './source-files.ts';
import type { SourceLine } from './source-texts.ts';
import { rootOf, type Statement, statementsOf, withInner } from './statements.ts';

/**
 * An instruction of a changed function. With `changed` it begins a line that was edited or added, and with `after-removal` the first line
 * after removed ones. With `function` it only shows that the function runs, and `line` is its first. Null: the program does not tell.
 */
export type ChangedPlace = Readonly<{
  address: number;
  is: 'changed' | 'after-removal' | 'function';
  file: string | null;
  line: number | null;
}>;

/** A line that was edited, added or removed. */
export type ChangedLine = Readonly<{
  file: string;
  line: number;
  /** Null: it gives a variable or a constant its value, and has no code. */
  function: string | null;
  /** Whether only the baseline has it. Its file, its number and its addresses are then those of the baseline. */
  isRemoved: boolean;
  signs: LineSigns;
}>;

/** A build, and those of its functions whose machine code differs from the other build. */
export type Side = Readonly<{ build: Build; bodies: readonly Body[] }>;

type OwnedPlace = ChangedPlace & Readonly<{ owner: string }>;

/** One source file of one build. */
type Version = Readonly<{
  file: string;
  lines: readonly SourceLine[];
  statements: ReadonlyMap<number, Statement>;
  code: FileCode;
}>;

/** Brackets, labels and most directives do nothing themselves. */
const idle = /^(?:(?:[^\w"]|\belse\b|\bdo\b|\btry\b)*|\w+ :|#(?! define ).*)$/;

/** Compares the sources of two builds. An edit in a function whose machine code is the same does not count. */
export function changedLines(
  old: Side,
  now: Side,
): Readonly<{ lines: readonly ChangedLine[]; places: readonly OwnedPlace[] }> {
  const [oldVersion, newVersion] = [versionsOf(old), versionsOf(now)];
  const lines: ChangedLine[] = [];
  const places: OwnedPlace[] = [];
  for (const pair of pairedFiles(old.build.texts.names, now.build.texts.names)) {
    const isPaired = pair.old !== null && pair.now !== null;
    if (pair.old !== null && pair.now !== null && !now.build.texts.differs(pair.now, old.build.texts, pair.old))
      continue;
    const [before, after] = [oldVersion(pair.old), newVersion(pair.now)];
    // The other build may have the same file under another name, or use none of its code.
    const counts = ({ function: name, isRemoved }: ChangedLine): boolean =>
      name === null ? isPaired && !isRemoved : isPaired || !(isRemoved ? now : old).build.has(name);
    const hunks = lineDiff(
      before.lines.map(({ text }) => text),
      after.lines.map(({ text }) => text),
    );
    for (const hunk of hunks ?? []) {
      const written = workingLines(after, hunk.added);
      const added = written.flatMap(({ line }) => described(after, line, false)).filter(counts);
      const gone = unreplaced(workingLines(before, hunk.removed), written);
      const removed = gone.flatMap(({ line }) => described(before, line, true)).filter(counts);
      lines.push(...added, ...removed);
      places.push(...added.flatMap(({ line }) => placesAt(after, line, 'changed')));
      if (removed.length > 0) places.push(...placesAt(after, after.lines[hunk.next]?.line ?? 0, 'after-removal'));
    }
  }
  return { lines, places };
}

function versionsOf({ build, bodies }: Side): (file: string | null) => Version {
  const codeOf = fileCodes(build, bodies);
  return (file) => {
    const lines = file === null ? [] : build.texts.linesOf(file);
    return { file: file ?? '', lines, statements: statementsOf(lines, build.image.isGo), code: codeOf(file ?? '') };
  };
}

function workingLines({ lines }: Version, indexes: readonly number[]): readonly SourceLine[] {
  return indexes.flatMap((at) => lines[at] ?? []).filter(({ shape }) => !idle.test(shape));
}

/** Each written line is the edit of the old line that has most of its words. The rest was removed. */
function unreplaced(old: readonly SourceLine[], written: readonly SourceLine[]): readonly SourceLine[] {
  if (old.length <= written.length) return [];
  const left = old.map((one) => ({ one, words: one.text.split(' ') }));
  for (const { text } of written) {
    const own = new Set(text.split(' '));
    const shares = left.map(({ words }) => words.filter((word) => own.has(word)).length / (words.length + own.size));
    left.splice(shares.indexOf(Math.max(...shares)), 1);
  }
  return left.map(({ one }) => one);
}

function described({ file, statements, code }: Version, line: number, isRemoved: boolean): readonly ChangedLine[] {
  const statement = statements.get(line);
  if (statement === undefined) return [];
  const { shape, parent, isFunction, lines } = statement;
  if (isFunction && shape.endsWith('{')) return [];
  const isData = !isFunction && (parent === null || shape.startsWith('static '));
  // The code of a macro has the lines that use it, and those look unchanged.
  const isMacro = shape.startsWith('# define ');
  if (isMacro || (isData && lines.flatMap(code.instructions).length === 0))
    return isMacro || /^[^#].* = /.test(shape) ? [{ file, line, function: null, isRemoved, signs: noSigns }] : [];
  const owner = ownerOf(statement, code);
  if (owner === null) return [];
  return [{ file, line, function: owner, isRemoved, signs: lineSigns(line, statement, code) }];
}

/** Null: its function has no code that differs. */
function ownerOf(statement: Statement, code: FileCode): string | null {
  const line = withInner(statement)
    .flatMap(({ lines }) => lines)
    .find((one) => code.instructions(one).length > 0);
  return code.instructions(line ?? 0)[0]?.owner ?? (statement.parent && ownerOf(statement.parent, code));
}

/** A line without code gets that of its statement, or else the next code of its block. After a removal, that of its function will do. */
function placesAt({ file, statements, code }: Version, line: number, is: ChangedPlace['is']): readonly OwnedPlace[] {
  const statement = statements.get(line);
  if (statement === undefined || (is === 'after-removal' && statement.parent === null)) return [];
  const around = withInner(is === 'changed' ? (statement.parent ?? statement) : rootOf(statement));
  const later = around.flatMap(({ lines }) => lines).filter((one) => one > line);
  const coded = [line, ...statement.lines, ...later].find((one) => code.instructions(one).length > 0) ?? 0;
  return code
    .instructions(coded)
    .flatMap(({ address, owner, isFirst }) =>
      isFirst ? { address, owner, is, file, line: is === 'changed' ? line : coded } : [],
    );
}

/** A place in a changed function that a node has reached, at a time of the history. `hasLines`: the changed lines of that function are known. */
export type ChangeHit = Omit<ChangedPlace, 'address'> & Readonly<{ name: string; atNs: number; hasLines: boolean }>;
