/** A list shows more than a register: all transactions that have appended to it, and their order. */
import type { ListOrders } from '../list-orders.ts';
import { microOperationKinds, none, type TransactionTable } from '../transaction-table.ts';

/** The transactions that appended the elements of `list`, in order. Aborted and unknown elements have none. */
export function writersInList(table: TransactionTable, key: number, list: readonly unknown[]): readonly number[] {
  const writers: number[] = [];
  for (const element of list) {
    const t = writerOf(table, table.versions.find(key, element));
    if (t !== none && t !== writers.at(-1)) writers.push(t);
  }
  return writers;
}

/**
 * Per append of a transaction that `isIn`: the other transaction that wrote the element before it; else `none`. An element that nobody has
 * read comes after all that were read.
 */
export function appendsBefore(table: TransactionTable, lists: ListOrders, isIn: Uint8Array): Int32Array {
  const { kind, key, version, transaction } = table;
  return Int32Array.from(kind, (operation, place) => {
    const t = transaction[place] ?? 0;
    if (operation !== microOperationKinds.write || isIn[t] !== 1) return none;
    const order = lists.orderOf[key[place] ?? 0] ?? [];
    const position = lists.position[version[place] ?? none] ?? none;
    const earlier = writerOf(table, order[(position === none ? order.length : position) - 1] ?? none);
    return earlier === t ? none : earlier;
  });
}

function writerOf({ writer, transaction }: TransactionTable, version: number): number {
  return transaction[writer[version] ?? none] ?? none;
}
