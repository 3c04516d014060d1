import { onlyRows } from '../history/only-rows.ts';
import { endings, neverReturned, type OperationTable } from '../history/operation-table.ts';
import { checkLinearizability } from '../linearizability/check-linearizability.ts';
import type { AnyModel } from '../models/model.ts';
import { valuesOfRow } from './values-seen.ts';

/** More operations than this are hard to read at a glance, so the rest of a chain of origins is omitted. */
const shownMax = 10;
/** How many producers of a value are tried (latest first), and how many rows back to search for them. */
const makersTried = 8;
const rowsLookedAt = 300_000;

const fail = endings.indexOf('fail');

/** The rows of a sub-history, ascending. `isClosed`: every value they read is produced by one of them, or has no producer. */
export type Rooted = Readonly<{ rows: readonly number[]; isClosed: boolean }>;

type Context = Readonly<{ table: OperationTable; part: Int32Array; model: AnyModel; now: () => number }>;

/**
 * The operations of `core` plus, transitively, the producer of each value they read. Without the producers, the
 * sub-history would be illegal for the trivial reason that a value was read but never written. Among several producers,
 * picks the latest one that gives the operations before the misfit a legal order.
 */
export function withOrigins(core: readonly number[], misfit: number, context: Context): Rooted {
  const { table, model } = context;
  const rows = new Set(core);
  const unmade = new Set<string>();
  for (;;) {
    // An operation that reads and writes a 2 needs a 2 that another operation produced.
    const isMade = (value: string, seer: number): boolean =>
      [...rows].some((row) => row !== seer && valuesOfRow(table, row, model).made.has(value));
    const missing = [...rows]
      .toSorted((one, other) => one - other)
      .flatMap((row) => [...valuesOfRow(table, row, model).seen].map((value) => ({ row, value })))
      .find(({ row, value }) => !isMade(value, row) && !unmade.has(value));
    if (missing === undefined) return { rows: ascending(rows), isClosed: true };
    if (rows.size >= shownMax) return { rows: ascending(rows), isClosed: false };
    const maker = makerOf(missing, rows, misfit, context);
    if (maker === null) unmade.add(missing.value);
    else rows.add(maker);
  }
}

function makerOf(
  { row, value }: Readonly<{ row: number; value: string }>,
  rows: ReadonlySet<number>,
  misfit: number,
  context: Context,
): number | null {
  const makers = makersAround(row, value, context).filter((maker) => !rows.has(maker));
  const fits = (maker: number): boolean => {
    const before = ascending([...rows, maker]).filter((each) => each !== misfit);
    const sub = onlyRows(context.table, before);
    return checkLinearizability(sub, context.model, { now: context.now, timeLimitMs: 200 }).kind !== 'invalid';
  };
  return makers.find(fits) ?? makers[0] ?? null;
}

/** The producers of `value` invoked before `row` returned, latest first; if there are none, the first one after. */
function makersAround(row: number, value: string, { table, part, model }: Context): readonly number[] {
  const end = table.ret[row] ?? neverReturned;
  const makes = (other: number): boolean =>
    other !== row && table.type[other] !== fail && valuesOfRow(table, other, model).made.has(value);
  const place = part.findLastIndex((other) => (table.call[other] ?? 0) < end);
  const before: number[] = [];
  for (let i = place; i >= Math.max(0, place - rowsLookedAt) && before.length < makersTried; i--) {
    if (makes(part[i] ?? 0)) before.push(part[i] ?? 0);
  }
  if (before.length > 0) return before;
  const later = part.subarray(place + 1, place + rowsLookedAt).find(makes);
  return later === undefined ? [] : [later];
}

function ascending(rows: Iterable<number>): readonly number[] {
  return [...rows].toSorted((one, other) => one - other);
}
