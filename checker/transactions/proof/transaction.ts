import { endings } from '../../history/operation-table.ts';
import type { TransactionRow } from '../table-of-transactions.ts';
import { microOperationsOf, type TransactionTable } from '../transaction-table.ts';

/** A transaction as it was recorded. Proofs are verified on these, and not on the columns that the search derives from them. */
export type Transaction = TransactionRow & Readonly<{ call: number; ret: number; isOnLists: boolean }>;

/** The transactions of a table. */
export function transactionsOf(table: TransactionTable): readonly Transaction[] {
  return Array.from({ length: table.size }, (_, row) => transactionOf(table, row));
}

/** The transaction in one row of a table. */
export function transactionOf(table: TransactionTable, row: number): Transaction {
  const { process, type, call, ret, commit } = table.operations;
  return {
    process: process[row] ?? 0,
    type: endings[type[row] ?? 0] ?? 'info',
    value: microOperationsOf(table, row),
    call: call[row] ?? 0,
    ret: ret[row] ?? 0,
    commit: commit?.[row] ?? -1,
    isOnLists: table.workload === 'list-append',
  };
}
