import { itemsOf } from '#foundation';
import type { OperationTable } from '../history/operation-table.ts';
import { ok } from './transaction-table.ts';
import { isSameValue } from './versions.ts';

/** Tells the reader of a verdict why transactions look different from those in the file. */
export const deferredWritesNote =
  'Writes are deferred, so the writes of each transaction count as coming after its reads.';

/** A copy in which each transaction reads first and writes last. That is what it does in a store that applies writes at the commit. */
export function withWritesLast(table: OperationTable): OperationTable {
  const isRead = (step: unknown): boolean => itemsOf(step)[0] === 'r';
  const values = table.values.map((value) =>
    Array.isArray(value) ? [...value.filter(isRead), ...value.filter((step) => !isRead(step))] : value,
  );
  return { ...table, values };
}

/** Names the option if some reads come after a write of their own transaction to the key, and none of them shows such a write. */
export function deferredWritesHint({ size, type, input, output, values }: OperationTable): readonly string[] {
  let hasMiss = false;
  for (let row = 0; row < size; row += 1) {
    if (type[row] !== ok) continue;
    const written = new Map<unknown, unknown[]>();
    for (const step of itemsOf(values[output[row] ?? -1] ?? values[input[row] ?? -1])) {
      const [f, key, value] = itemsOf(step);
      const own = written.get(key);
      if (f !== 'r') {
        if (own?.push(value) === undefined) written.set(key, [value]);
      } else if (own?.some((one) => [value, ...itemsOf(value)].some((seen) => isSameValue(seen, one)))) return [];
      else hasMiss ||= own !== undefined;
    }
  }
  return hasMiss
    ? [
        'No transaction saw its own writes. If the store applies them only at the commit, add --deferred-writes (deferredWrites).',
      ]
    : [];
}
