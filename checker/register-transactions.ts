import { counted, isObject } from '#foundation';
import { isIdle } from './history/missing-keys.ts';
import { endings, neverReturned, type OperationTable } from './history/operation-table.ts';
import { attemptOf } from './linearizability/attempt-of.ts';
import { canonicalJson, isScalar } from './models/json.ts';
import { registerModel } from './models/register.ts';

/** Operations on registers as transactions, row by row. */
export type RegisterTransactions = Readonly<{
  table: OperationTable;
  /** A sentence about results that the transactions leave out; null: they have all. Then only a violation is certain. */
  gap: string | null;
  /** Sentences about how the transactions differ from the operations. */
  notes: readonly string[];
}>;

type Side = 'read' | 'written';

/** What an operation read and wrote, as scalars. Undefined: nothing. */
type Access = Readonly<{ key: string | number; read: unknown; written: unknown }>;

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');
const info = endings.indexOf('info');

/** Stands for null wherever that is not the first value of a register. */
const nothing = '(nothing)';

/**
 * Turns each `read` and `write` into a transaction of one micro-operation, and each `cas` into a read and a write. The first value of a
 * register becomes null. Reads of a value that has several writers are left out. `initialOf` gives that value for a row.
 * @throws ModelError if an operation is none of these
 */
export function registerTransactions(given: OperationTable, initialOf: (row: number) => unknown): RegisterTransactions {
  const accesses = Array.from({ length: given.size }, (_, row) => accessOf(given, row));
  const writers = Map.groupBy(
    [...accesses.keys()].filter((row) => given.type[row] !== fail && accesses[row]?.written !== undefined),
    (row) => versionOf(accesses[row], 'written'),
  );
  const isFirst = (row: number, side: Side): boolean => accesses[row]?.[side] === asScalar(initialOf(row));
  // The rows that may have written what `row` read; -1 stands for the first value.
  const sourcesOf = (row: number): readonly number[] => {
    const some = writers.get(versionOf(accesses[row], 'read'))?.slice(0, 2) ?? [];
    return isFirst(row, 'read') ? [-1, ...some] : some;
  };
  const { table, isExact } = withSeenSwapsDone(given, accesses, sourcesOf);
  const failed = new Set<string>();
  let leftOut = 0;
  const values = accesses.map((access, row) => {
    const { key, read, written } = access;
    const isUntraced = read !== undefined && sourcesOf(row).length > 1;
    if (isUntraced && table.type[row] === ok) leftOut += 1;
    const reads = read === undefined || isUntraced ? [] : [['r', key, isFirst(row, 'read') ? null : read]];
    if (written === undefined) return reads;
    // Transactions need distinct values. The first writer keeps the value, and a failed one only if there is no other.
    const version = versionOf(access, 'written');
    const isRepeated = writers.has(version) ? writers.get(version)?.[0] !== row : failed.has(version);
    if (table.type[row] === fail) failed.add(version);
    return [...reads, ['w', key, isRepeated ? `${canonicalJson(written)} (again at ${table.call[row]})` : written]];
  });
  const rows = Int32Array.from(values.keys());
  const output = rows.map((row) => (table.type[row] === ok ? row : -1));
  const gaps = [
    ...(leftOut === 0
      ? []
      : [
          `${counted(leftOut, 'read')} could not be checked, because a register got the same value more than once. Write each value once.`,
        ]),
    ...(isExact
      ? []
      : ['A process went on after a cas of unknown outcome. Use a new process after such an operation.']),
  ];
  return {
    table: {
      ...table,
      functions: ['txn'],
      f: new Uint8Array(given.size),
      keys: [],
      key: new Int32Array(given.size).fill(-1),
      values,
      input: rows,
      output,
    },
    gap: gaps[0] ?? null,
    notes: [
      ...(accesses.some((_, row) => initialOf(row) !== null)
        ? ['A read of the initial value is shown as a read of null.']
        : []),
      ...(table === given ? [] : ['A cas of unknown outcome whose value was read is shown as if it had ended last.']),
    ],
  };
}

/** The first value of the register of each row. `initial`: one value for all, or a map from keys to values. */
export function initialOfRow({ key, keys }: OperationTable, initial: unknown): (row: number) => unknown {
  if (!isObject(initial) || !keys.some((name) => Object.hasOwn(initial, name))) return () => initial;
  const byKey = new Map(Object.entries(initial));
  return (row) => byKey.get(String(keys[key[row] ?? -1])) ?? null;
}

function accessOf(table: OperationTable, row: number): Access {
  const attempt = attemptOf(table, row);
  const key = table.keys[table.key[row] ?? -1] ?? '(register)';
  // A failed write stays, because it explains where a value came from.
  const isWellFormed = attempt.f === 'write' || (Array.isArray(attempt.input) && attempt.input.length === 2);
  if (isIdle(table, row) && (attempt.f === 'read' || !isWellFormed))
    return { key, read: undefined, written: undefined };
  const { input, output } = registerModel.parse(attempt);
  if (input.f === 'read') return { key, read: asScalar(output), written: undefined };
  if (input.f === 'write') return { key, read: undefined, written: asScalar(input.value) };
  return { key, read: asScalar(input.from), written: asScalar(input.to) };
}

/**
 * The checks ignore the reads of a transaction of unknown outcome, but a cas writes only if its read holds. So a cas becomes `ok` if it is the only
 * writer of a value that was read. It ends after all other operations. `isExact` is false if it had to leave the order of its process for that.
 */
function withSeenSwapsDone(
  table: OperationTable,
  accesses: readonly Access[],
  sourcesOf: (row: number) => readonly number[],
): Readonly<{ table: OperationTable; isExact: boolean }> {
  const isOpen = (row: number): boolean => table.type[row] === info && accesses[row]?.read !== undefined;
  const rows = [...accesses.keys()];
  if (!rows.some(isOpen)) return { table, isExact: true };
  const readers = new Set(rows.filter((row) => table.type[row] === ok && accesses[row]?.read !== undefined));
  // The set grows during iteration: a cas that took effect has read a value too.
  for (const row of readers) {
    const [writer = -1, other] = sourcesOf(row);
    if (other === undefined && isOpen(writer)) readers.add(writer);
  }
  const done = [...readers].filter(isOpen);
  if (done.length === 0) return { table, isExact: true };
  const [type, ret, process] = [table.type.slice(), table.ret.slice(), table.process.slice()];
  const lastRows = new Map(rows.map((row) => [process[row], row]));
  let lastProcess = process.reduce((max, each) => Math.max(max, each), 0);
  let end = ret.reduce((max, each, row) => Math.max(max, each === neverReturned ? (table.call[row] ?? 0) : each), 0);
  const followed = done.filter((row) => lastRows.get(process[row]) !== row);
  for (const row of followed) process[row] = ++lastProcess;
  for (const row of done) {
    type[row] = ok;
    ret[row] = ++end;
  }
  return { table: { ...table, type, ret, process }, isExact: followed.length === 0 };
}

function versionOf(access: Access | undefined, side: Side): string {
  return JSON.stringify([access?.key, access?.[side]]);
}

function asScalar(value: unknown): unknown {
  if (value === null || value === undefined) return nothing;
  // A text that looks like one of the other forms gets quotes.
  return isScalar(value) && !/^[[{("]/.test(String(value)) ? value : canonicalJson(value);
}
