import { endings, neverReturned, type OperationTable } from '../history/operation-table.ts';
import type { MicroOperation } from './transaction-table.ts';

/** One transaction of a history that consists of objects. */
export type TransactionRow = Readonly<{
  process: number;
  type: (typeof endings)[number];
  /** The micro-operations: with their results if the transaction is ok, else as requested. */
  value: readonly MicroOperation[];
  /** Positions among all events. Default for all rows: the transactions run one after the other. */
  call?: number;
  ret?: number;
  /** The place in the order of commits, from 0. Default: -1, which leaves it open. */
  commit?: number;
}>;

/** Transactions as an operation table, in the given order, each with a separate entry in `values`. */
export function tableOfTransactions(rows: readonly TransactionRow[]): OperationTable {
  const places = Int32Array.from(rows, (_, row) => row);
  return {
    size: rows.length,
    process: Int32Array.from(rows, ({ process }) => process),
    f: new Uint8Array(rows.length),
    key: new Int32Array(rows.length).fill(-1),
    input: places,
    output: Int32Array.from(rows, ({ type }, row) => (type === 'ok' ? row : -1)),
    type: Uint8Array.from(rows, ({ type }) => endings.indexOf(type)),
    call: Int32Array.from(rows, ({ call }, row) => call ?? 2 * row),
    ret: Int32Array.from(rows, ({ type, ret }, row) => (type === 'info' ? neverReturned : (ret ?? 2 * row + 1))),
    ...(rows.some(({ commit = -1 }) => commit >= 0) && { commit: Int32Array.from(rows, ({ commit = -1 }) => commit) }),
    times: null,
    homes: null,
    functions: ['txn'],
    keys: [],
    values: rows.map(({ value }) => value),
  };
}
