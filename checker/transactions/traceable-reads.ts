import type { Effort } from './effort.ts';
import { transactionsOf } from './proof/transaction.ts';
import type { UnwrittenReads } from './register-anomalies.ts';
import { tableOfTransactions } from './table-of-transactions.ts';
import {
  info,
  type MicroOperation,
  microOperationKinds,
  none,
  several,
  type TransactionTable,
  transactionTable,
} from './transaction-table.ts';

/** A history in which each read has one writer or returns null, and the numbers of the reads that were left out for that. */
export type Traceable = Readonly<{ table: TransactionTable; untracedReads: number; ignoredReads: number }>;

/**
 * Leaves out the reads of a value that several transactions wrote. A value that nobody wrote is the first value of its register, and becomes null.
 * Its reads are left out if the user asks for that, or if it may come from a transaction whose content was not recorded.
 * @throws LimitReached
 */
export function traceableReads(table: TransactionTable, unwrittenReads: UnwrittenReads, effort: Effort): Traceable {
  const { kind, version, writer, start, operations } = table;
  const writerAt = (place: number): number =>
    kind[place] === microOperationKinds.read && version[place] !== none ? (writer[version[place] ?? 0] ?? none) : place;
  const counts = { untracedReads: 0, ignoredReads: 0 };
  if (kind.every((_, place) => writerAt(place) >= 0)) return { table, ...counts };
  const isIgnored =
    unwrittenReads === 'ignored' || operations.type.some((type, t) => type === info && start[t] === start[t + 1]);
  const rows = transactionsOf(table).map((row, t) => {
    const value = row.value.flatMap((operation, index): readonly MicroOperation[] => {
      const by = writerAt((start[t] ?? 0) + index);
      if (by >= 0) return [operation];
      if (by === none && !isIgnored) return [['r', operation[1], null]];
      counts[by === several ? 'untracedReads' : 'ignoredReads']++;
      return [];
    });
    return { ...row, value };
  });
  return { table: transactionTable(tableOfTransactions(rows), table.workload, effort, 'several'), ...counts };
}
