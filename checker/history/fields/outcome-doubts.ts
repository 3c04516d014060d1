import { type Reading, untried } from '../doubt.ts';
import { endings } from '../operation-table.ts';
import { emptyWord, type FieldColumn, listWord, uniqueWord } from './field-column.ts';
import { functionKind, usualFunction } from './function-kinds.ts';
import { bases } from './observations.ts';
import { aboutIgnored, ignored, mapped, meant, quoted, said } from './questions.ts';
import { type Field, isEmpty } from './record-fields.ts';
import type { Raised, Seen } from './seen.ts';

/** The doubts about how operations ended. */
export function* outcomeDoubts(seen: Seen): Generator<Raised> {
  yield* uncertainWords(seen);
  yield* missingOutcomes(seen);
  for (const column of seen.observed.columns.values()) {
    if (column.field.role !== 'label' && column.atEnd.isUsed) yield* ignoredOutcomes(seen, column);
  }
}

const info = endings.indexOf('info');

function* uncertainWords(seen: Seen): Generator<Raised> {
  const { examples, basis, stated } = seen.observed;
  const { unknownWord, notOk, falseRead, falseTake, falseWrite } = examples;
  const rowsOf = (wanted: number): readonly number[] => seen.rows((row) => seen.at(basis, row) === wanted);
  if (unknownWord) {
    const { entry, place } = unknownWord;
    const question = `the outcome ${said(entry)} is not known, and the verdict could depend on it. Add ${meant(entry, 'ok')} if it took effect, =fail if it certainly did not, or =info if that is unknown; if the field is not the outcome, add ${ignored(entry.field.path)}`;
    yield { question, place, ifValid: untried };
  }
  if (notOk) {
    const { entry, place } = notOk;
    const rows = rowsOf(bases['not-ok']).filter((row) => seen.table.type[row] === info);
    const question = `the verdict depends on whether operations with ${said(entry)} can have taken effect. Add ${meant(entry, 'fail')} if they certainly had none, or ${meant(entry, 'info')} if that is unknown`;
    yield { question, place, about: 'outcomes', ifValid: [ending(seen.marked(rows), [1], 'fail')] };
  }
  // Go answers a lookup with a value and a flag, which is false if nothing was there.
  const isFlagOfWrites = [...stated.keys()].some((f) => functionKind(f) === 'write');
  const lookup = falseTake ?? (isFlagOfWrites ? undefined : falseRead);
  if (lookup) {
    const { entry, place } = lookup;
    const question = `${said(entry)} may mean that the operation failed or that it found nothing, and the verdict could depend on that. Add ${meant(entry, 'fail')}, =info, or =ok if it found nothing`;
    yield { question, place, ifValid: untried };
  }
  const refused = falseWrite ? rowsOf(bases.refused) : [];
  if (falseWrite && refused.length > 0) {
    const { entry, place } = falseWrite;
    const question = `the verdict depends on whether operations with ${said(entry)} can have taken effect. Add ${meant(entry, 'fail')} or ${meant(entry, 'info')}`;
    yield { question, place, ifInvalid: [ending(seen.marked(refused), [1], 'info')] };
  }
}

/** If similar operations say `ok`, one that says nothing may not be: Go leaves out a flag that is false. */
function* missingOutcomes(seen: Seen): Generator<Raised> {
  const { stated, basis, isOfEvents, hasStatedFailures } = seen.observed;
  const flags = [...stated].filter(([, { role }]) => role !== 'type');
  const [first] = [...flags.map(([, field]) => field), ...stated.values()];
  if (first === undefined || !basis.isUsed) return;
  const lacking = (fields: readonly (readonly [string, Field])[]): ((row: number) => boolean) => {
    const isCommon = fields.some(([f, { role }]) => functionKind(f) !== 'conditional' && role !== 'output');
    const isStated = seen.table.functions.map((f) => fields.some(([name]) => name === usualFunction(f)));
    return (row) =>
      isStated[seen.table.f[row] ?? 0] === true || (isCommon && (!seen.isAsking(row) || isEmpty(seen.output(row))));
  };
  const lacksAny = lacking([...stated]);
  const lacksFlag = lacking(flags);
  // If every completion has the type `ok`, that may only mean that the operation returned.
  const isTypeOpen = isOfEvents && !hasStatedFailures && seen.observed.words.given('none') === undefined;
  const rows = seen.rows((row) => {
    const known = seen.at(basis, row);
    return (
      seen.isOk(row) &&
      (known === bases.assumed ? lacksAny(row) : isTypeOpen && known === bases.stated && lacksFlag(row))
    );
  });
  if (rows.length === 0) return;
  const question = `some operations have an outcome in ${quoted(first.path)} and ${rows.length} have none, and the verdict depends on them. Add --outcomes none=ok if they took effect, none=fail if they certainly did not, or none=info if that is unknown`;
  yield { question, ...notOk(seen.marked(rows)) };
}

function* ignoredOutcomes(seen: Seen, column: FieldColumn): Generator<Raised> {
  const { basis, words, hasStatedFailures } = seen.observed;
  const { field, atCall, atEnd, isObjection, isOfWrites } = column;
  const isAssumed = (row: number): boolean =>
    seen.at(basis, row) === bases.assumed || seen.at(basis, row) === bases.finished;
  // A value that the invocation has, too, was known before the outcome.
  const wordAt = (row: number): number => {
    const word = seen.at(atEnd, row);
    return word === seen.at(atCall, row) || (word === listWord && field.inner !== null) ? emptyWord : word;
  };
  // Where some results are outcomes, any other word is one too.
  const isOutcome = isOfWrites && [...seen.observed.stated.values()].includes(field);
  const isFailure = column.words.map((value) => {
    if (isOutcome && typeof value === 'string') return true;
    const meaning = !isObjection || field.role === 'output' ? words.ofText(value) : words.ofSign({ field, value });
    return meaning === 'fail' || meaning === 'info' || meaning === 'not-ok' || (isObjection && value === false);
  });
  isFailure[listWord] = isFailure[uniqueWord] = isObjection && field.role === 'error';
  // Jepsen's clients also add an error to operations that they know to be ok.
  const isTrusted = hasStatedFailures && (!isObjection || field.role === 'error');
  const failed = seen.rows(
    (row) => seen.isOk(row) && isFailure[wordAt(row)] === true && (isAssumed(row) || !isTrusted),
  );
  const examples = (rows: readonly number[]): unknown[] =>
    [...new Set(rows.map(wordAt))].filter((word) => word > uniqueWord).map((word) => column.words[word]);
  const question = (rows: readonly number[]): string =>
    isObjection || isOfWrites
      ? `the field ${quoted(field.path)} (${examples(rows).slice(0, 3).map(quoted).join(', ') || 'an object'}) may say that an operation was not ok, and the verdict depends on that. If it is the outcome, add ${mapped('outcome', field.path)}; if not, add ${field.role === 'output' ? mapped('output', field.path) : ignored(field.path)}`
      : aboutIgnored(field, 'outcome', examples(rows));
  if (failed.length > 0) yield { question: question(failed), ...notOk(seen.marked(failed)) };
  if (field.role === 'comment') return;
  const rows = seen.rows(
    (row) =>
      seen.isOk(row) &&
      isFailure[wordAt(row)] !== true &&
      (isAssumed(row) || ((isObjection || failed.length > 0) && !hasStatedFailures)) &&
      !(isOfWrites && seen.isAsking(row)),
  );
  const { group, groups } = grouped(seen, rows, wordAt, column.words);
  const { f, process, key } = seen.table;
  if (groups.length < 2 || [f, process, key].some((other) => follows(group, other, rows))) return;
  // At least one group is `ok`, and any other one may not be.
  const others = (one: number): number[] => groups.filter((each) => each !== one);
  yield {
    question: question(rows),
    ifValid: groups.flatMap((one) => [
      ending(group, [one], 'fail'),
      ...(groups.length > 2 ? [ending(group, others(one), 'fail')] : []),
    ]),
    ifInvalid: groups.map((one) => ending(group, others(one), 'info')),
  };
}

const groupsMax = 8;

/** Groups the rows by their word. Ids, measurements and messages form one group, because they are no vocabulary. */
function grouped(
  seen: Seen,
  rows: readonly number[],
  wordAt: (row: number) => number,
  words: readonly unknown[],
): Readonly<{ group: Uint8Array; groups: readonly number[] }> {
  const counts = new Map<number, number>();
  for (const row of rows) counts.set(wordAt(row), (counts.get(wordAt(row)) ?? 0) + 1);
  const all = [...counts].filter(([word, count]) => word === emptyWord || !isNoise(words[word], count));
  const isCommon = ([word, count]: readonly [number, number]): boolean =>
    word === emptyWord || count >= 0.3 * rows.length;
  const kept = all.length > groupsMax || counts.size > 4 * groupsMax ? all.filter(isCommon) : all;
  const numbers = new Map(kept.map(([word], index) => [word, index + 2]));
  const group = new Uint8Array(seen.table.size);
  for (const row of rows) group[row] = numbers.get(wordAt(row)) ?? 1;
  return { group, groups: [...(kept.length < counts.size ? [1] : []), ...numbers.values()] };
}

function isNoise(value: unknown, count: number): boolean {
  if (typeof value === 'number') return !Number.isInteger(value) || (count === 1 && Math.abs(value) >= 1000);
  if (typeof value !== 'string') return typeof value !== 'boolean';
  return (
    /^(?:n|node|server|host|replica)[-_]?\d+$|^\d+\.\d+\.\d+\.\d+|:\d{2,5}$/i.test(value) ||
    (count === 1 && /\d.*\d|-\d/.test(value))
  );
}

/** Below this many repetitions, outcomes may follow the function, the process or the key by chance. */
const repetitionsMin = 12;

/** Whether the group is a property of `other`, as the data centre is of a process. */
function follows(group: Uint8Array, other: Uint8Array | Int32Array, rows: readonly number[]): boolean {
  const groupOf = new Map<number | undefined, number>();
  const repetitions = new Map<number, number>();
  for (const row of rows) {
    const own = group[row] ?? 0;
    const known = groupOf.get(other[row]);
    if (known !== undefined && known !== own) return false;
    groupOf.set(other[row], own);
    repetitions.set(own, (repetitions.get(own) ?? 0) + Number(known !== undefined));
  }
  return [...repetitions.values()].every((count) => count >= repetitionsMin);
}

function notOk(group: Uint8Array): Pick<Raised, 'ifValid' | 'ifInvalid'> {
  return { ifValid: [ending(group, [1], 'fail')], ifInvalid: [ending(group, [1], 'info')] };
}

function ending(group: Uint8Array, groups: readonly number[], type: 'fail' | 'info'): Reading {
  return { kind: 'outcome', group, groups, type };
}
