import { itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';

/**
 * For each acknowledged element of a set that is not lost: the milliseconds from its acknowledgement to the start of the last read that
 * missed it, or 0. Ascending. These are the stable latencies of Jepsen's `set-full`.
 */
export function stableLatencies(operations: readonly Operation[]): readonly number[] {
  const succeeded = operations.filter(({ type }) => type === 'ok');
  const reads = succeeded.filter(({ f }) => f === 'read').toReversed();
  if (reads.length === 0) return [];
  const neverMissed = new Set(succeeded.filter(({ f }) => f === 'add'));
  const latencies: number[] = [];
  for (const read of reads) {
    const elements = new Set(itemsOf(read.output));
    for (const add of neverMissed) {
      if (elements.has(add.input)) continue;
      neverMissed.delete(add);
      const isLost = read.final || read === reads[0];
      if (!isLost) latencies.push(Math.max(0, Math.floor((read.invokeNs - (add.completeNs ?? 0)) / 1e6)));
    }
  }
  return [...Array.from(neverMissed, () => 0), ...latencies].toSorted((one, other) => one - other);
}
