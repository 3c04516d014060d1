import type { Doubt, Reading } from './history/doubt.ts';
import { HistoryError } from './history/history-error.ts';
import { inTimeOrder } from './history/in-time-order.ts';
import { endings, neverReturned, type OperationTable } from './history/operation-table.ts';
import type { Verdict, VerdictKind } from './verdict.ts';

/** Checks one reading of a history. `isFinal`: its verdict may be reported, so it needs an explanation. */
export type Check<Result extends Verdict> = (table: OperationTable, isFinal: boolean) => Result;

/** With more combinations of readings than this, a history is refused without trying them all. */
const combinationsMax = 64;

/**
 * The verdict on a table, if it is the same however its doubts are settled. `isOutOfTime`: whether the time limit has passed.
 * @throws HistoryError HISTORY_MALFORMED with the question of a doubt that could change the verdict
 */
export function settleDoubts<Result extends Verdict>(
  table: OperationTable,
  doubts: readonly Doubt[],
  check: Check<Result>,
  isOutOfTime: () => boolean,
): Result | Extract<Verdict, { kind: 'unknown' }> {
  const certain = doubts.find(({ ifValid, ifInvalid }) => ifValid.some(isUntried) && ifInvalid.some(isUntried));
  if (certain) throw refusal(certain);
  // What is valid with `fail` is valid with `info`, and `fail` is much cheaper to check.
  const unsure = doubts.find(({ about }) => about === 'outcomes');
  const strict = unsure === undefined ? table : read(table, unsure.ifValid);
  let verdict = check(strict, unsure === undefined);
  if (unsure !== undefined && verdict.kind !== 'valid') {
    verdict = check(table, true);
    if (verdict.kind === 'valid' && !isOutOfTime())
      throw refusal(doubts.find(({ ifValid }) => ifValid.some(isUntried)) ?? unsure);
    if (verdict.kind === 'valid') return outOfTime(unsure);
  }
  const { kind } = verdict;
  if (kind === 'unknown') {
    const open = doubts.find(({ about, ifValid }) => about === 'outcomes' || ifValid.some(isUntried));
    if (open && !isOutOfTime()) throw refusal(open);
    return verdict;
  }
  const trials = kind === 'valid' ? oneByOne(doubts.filter((doubt) => doubt !== unsure)) : combined(doubts);
  for (const { doubt, readings } of trials) {
    if (readings.some(isUntried)) throw refusal(doubt);
    const other: VerdictKind = check(read(kind === 'valid' ? strict : table, readings), false).kind;
    if (other === 'unknown' && isOutOfTime()) return outOfTime(doubt);
    if (other !== kind) throw refusal(doubt);
  }
  return verdict;
}

type Trial = Readonly<{ doubt: Doubt; readings: readonly Reading[] }>;

function oneByOne(doubts: readonly Doubt[]): readonly Trial[] {
  return doubts.flatMap((doubt) => doubt.ifValid.map((reading) => ({ doubt, readings: [reading] })));
}

/** Several doubts may excuse a violation only together. The simplest trials come first. */
function combined(doubts: readonly Doubt[]): readonly Trial[] {
  const trials: Trial[] = [];
  for (const doubt of doubts) {
    const earlier = trials.length > combinationsMax ? [] : trials.map(({ readings }) => readings);
    for (const reading of doubt.ifInvalid) {
      for (const readings of [[], ...earlier]) trials.push({ doubt, readings: [...readings, reading] });
    }
  }
  const sorted = trials.toSorted((one, other) => one.readings.length - other.readings.length);
  return sorted.map((trial, index) =>
    index < combinationsMax ? trial : { ...trial, readings: [{ kind: 'untried' }] },
  );
}

/** The table under `readings`. The order comes last, because it moves the rows. */
function read(given: OperationTable, readings: readonly Reading[]): OperationTable {
  let table = given;
  for (const reading of readings) {
    if (reading.kind === 'outcome') table = withOutcomes(table, reading);
    if (reading.kind === 'key')
      table = { ...table, key: reading.key, keys: Array.from({ length: reading.count }, (_, key) => key) };
  }
  const order = readings.findLast((reading) => reading.kind === 'order');
  return order === undefined ? table : inTimeOrder(table, order.times);
}

function withOutcomes(
  table: OperationTable,
  { group, groups, type: ending }: Extract<Reading, { kind: 'outcome' }>,
): OperationTable {
  const type = table.type.slice();
  const output = table.output.slice();
  const ret = table.ret.slice();
  // A `fail` needs a completion. If the table has none, it gets one after all events.
  let last = table.ret.reduce(
    (max, each, row) => Math.max(max, each === neverReturned ? (table.call[row] ?? 0) : each),
    0,
  );
  for (let row = 0; row < table.size; row += 1) {
    if (!groups.includes(group[row] ?? 0)) continue;
    type[row] = endings.indexOf(ending);
    output[row] = -1;
    if (ending === 'info') ret[row] = neverReturned;
    else if (ret[row] === neverReturned) ret[row] = ++last;
  }
  return { ...table, type, output, ret };
}

function isUntried({ kind }: Reading): boolean {
  return kind === 'untried';
}

function refusal({ question }: Doubt): HistoryError {
  return new HistoryError('HISTORY_MALFORMED', question);
}

function outOfTime({ question }: Doubt): Extract<Verdict, { kind: 'unknown' }> {
  return {
    kind: 'unknown',
    reasonId: 'checkLimit',
    reasons: ['The time limit ended before another reading of the history was checked.', question],
  };
}
