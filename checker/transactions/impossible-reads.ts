import { type Findings, shownPlace } from './findings.ts';
import type { ListOrders } from './list-orders.ts';
import { fail, microOperationAt, microOperationKinds, none, type TransactionTable } from './transaction-table.ts';

const { read, write } = microOperationKinds;

/**
 * Finds reads that return something else than the last write of their own transaction (`internal`), or its later write (`future-read`). `seen` has
 * the version of each read; for a list, its last element. Two reads of one key may differ, because weak levels allow that. Linear.
 */
export function findMissedOwnWrites(table: TransactionTable, seen: Int32Array, findings: Findings): void {
  const { kind, key, keys, version, versions, transaction, writer } = table;
  const ownWrite = new Int32Array(keys.length).fill(none);
  for (let place = 0; place < kind.length; place++) {
    const own = ownWrite[key[place] ?? 0] ?? none;
    if (kind[place] === write) ownWrite[key[place] ?? 0] = place;
    if (kind[place] !== read) continue;
    if (own !== none && transaction[own] === transaction[place]) {
      if (version[own] !== seen[place])
        findings.add('internal', () => ({
          ...shownPlace(table, place),
          expected: versions.valueOf(version[own] ?? none),
        }));
    } else if (transaction[writer[seen[place] ?? none] ?? none] === transaction[place])
      findings.add('future-read', () => shownPlace(table, place));
  }
}

/** Finds lists in which the appends of one transaction are not complete, together and in their order (`torn-appends`). Linear. */
export function findTornAppends(
  table: TransactionTable,
  { position, longest, longestRead }: ListOrders,
  findings: Findings,
): void {
  const { kind, key, keys, version, transaction, operations } = table;
  const lastAppend = new Int32Array(keys.length).fill(none);
  for (let place = 0; place < kind.length; place++) {
    if (kind[place] !== write || operations.type[transaction[place] ?? 0] === fail) continue;
    const k = key[place] ?? 0;
    const before = lastAppend[k] ?? none;
    lastAppend[k] = place;
    if (before === none || transaction[before] !== transaction[place]) continue;
    const earlier = position[version[before] ?? 0] ?? none;
    const expected = earlier === none || earlier + 1 === longest[k]?.length ? none : earlier + 1;
    if (position[version[place] ?? 0] === expected) continue;
    const elements = [before, place].map((append) => microOperationAt(table, append)[2]);
    findings.add('torn-appends', () => ({
      ...shownPlace(table, longestRead[k] ?? 0),
      writer: shownPlace(table, place)['op'],
      elements,
    }));
  }
}
