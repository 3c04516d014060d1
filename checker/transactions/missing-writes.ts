import { neverReturned } from '../history/operation-table.ts';
import type { ExternalOperations } from './register-versions.ts';
import { none, ok, type TransactionTable } from './transaction-table.ts';

/**
 * The external operations, minus the reads that reveal a write missing from the history. A value with no recorded write
 * is the initial state if it was read before any write of its key had completed. If it was only read later, an
 * unrecorded transaction wrote it. That transaction may also have rewritten known values, so such reads say nothing
 * about the version order.
 */
export function withoutMissingWrites(table: TransactionTable, external: ExternalOperations): ExternalOperations {
  const { key, keys, transaction, version, versions, writer, failedWriter, operations } = table;
  const { type, call, ret } = operations;
  const { reads, writes, seen } = external;
  const isUnwritten = (place: number): boolean => {
    const of = seen[place] ?? none;
    return of < versions.size && writer[of] === none && failedWriter[of] === none;
  };
  if (!reads.some(isUnwritten)) return external;
  const firstWritten = new Int32Array(keys.length).fill(neverReturned); // position at which a write of the key completed
  for (const place of writes) {
    const [k, t] = [key[place] ?? 0, transaction[place] ?? 0];
    if (type[t] === ok) firstWritten[k] = Math.min(firstWritten[k] ?? 0, ret[t] ?? neverReturned);
  }
  const initial = new Set<number>();
  for (const place of reads) {
    const isBeforeWrites = (call[transaction[place] ?? 0] ?? 0) < (firstWritten[key[place] ?? 0] ?? 0);
    if (isBeforeWrites && isUnwritten(place)) initial.add(version[place] ?? none);
  }
  return { ...external, reads: reads.filter((place) => !isUnwritten(place) || initial.has(version[place] ?? none)) };
}
