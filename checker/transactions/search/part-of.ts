import { itemsOf } from '#foundation';
import type { Effort } from '../effort.ts';
import { transactionOf } from '../proof/transaction.ts';
import { tableOfTransactions } from '../table-of-transactions.ts';
import { type MicroOperation, none, ok, transactionTable } from '../transaction-table.ts';
import { type Commits, commitsOf } from './commits.ts';

/** Building the table of a part takes about as long as this many steps, and the same again for each transaction. */
const stepsPerTable = 200;

/**
 * The transactions in `rows` (ascending) as a history of their own, without their reads of what other transactions wrote. A legal order of the whole
 * history is also one of this part. So if the part is illegal, no other transaction can excuse it.
 * @throws LimitReached
 */
export function partOf({ table, assumptions }: Commits, rows: readonly number[], effort: Effort): Commits {
  const inside = new Set(rows);
  const { call, ret, commit } = table.operations;
  const events = Int32Array.from(rows.flatMap((row) => [call[row] ?? 0, ret[row] ?? 0])).sort();
  const positions = new Map(Array.from(events, (event, position) => [event, position]));
  const stated = [...new Set(rows.map((row) => commit?.[row] ?? none))].filter((place) => place !== none);
  const places = new Map(stated.sort((one, other) => one - other).map((place, rank) => [place, rank]));
  effort.spend(stepsPerTable * (1 + rows.length));
  const transactions = rows.map((row) => {
    const whole = transactionOf(table, row);
    const value = whole.value.flatMap(([f, key, value = null], index): readonly MicroOperation[] => {
      if (f !== 'r' || value === null) return [[f, key, value]];
      const k = table.key[(table.start[row] ?? 0) + index] ?? 0;
      const isInside = (seen: unknown): boolean =>
        inside.has(table.transaction[table.writer[table.versions.find(k, seen)] ?? none] ?? none);
      if (whole.isOnLists) return [[f, key, itemsOf(value).filter(isInside)]];
      return isInside(value) ? [[f, key, value]] : [];
    });
    return {
      ...whole,
      value,
      call: positions.get(whole.call) ?? 0,
      ret: positions.get(whole.ret) ?? 0,
      commit: places.get(whole.commit ?? none) ?? none,
    };
  });
  return commitsOf(
    transactionTable(tableOfTransactions(transactions), table.workload, effort, 'several'),
    assumptions,
    effort,
  );
}

/** `rows` in ascending order, with readers that show that those of unknown outcome have committed, and in which order they appended to lists. */
export function withWitnesses(
  { table, reads, lists, listedAfter }: Commits,
  rows: readonly number[],
): readonly number[] {
  const all = new Set(rows);
  for (const t of rows) {
    for (let place = table.start[t] ?? 0; place < (table.start[t + 1] ?? 0); place++) {
      if (listedAfter[place] !== none) all.add(table.transaction[lists?.longestRead[table.key[place] ?? 0] ?? 0] ?? 0);
      else if (table.operations.type[t] !== ok && reads.start[place] !== reads.start[place + 1])
        all.add(table.transaction[reads.rows[reads.start[place] ?? 0] ?? 0] ?? 0);
    }
  }
  return [...all].sort((one, other) => one - other);
}
