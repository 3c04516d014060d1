import { itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { knownOperations, type Vocabulary } from './known-operations.ts';
import { nameOf, type PlainResult } from './plain-result.ts';

/** Two reads of the same keys, each of which saw a write that the other one missed. */
export type Fork = readonly [Operation, Operation];

/** The result of `checkLongFork`. */
export type LongForkResult = PlainResult<{
  readsCount: number;
  /** Reads that saw no writes, and reads that saw all of them. They cannot show a fork. */
  earlyReadCount: number;
  lateReadCount: number;
  forks: readonly Fork[];
  /** A key that was written more than once, so that the verdict is unknown. */
  multipleWrites: unknown;
}>;

/**
 * Checks transactions that write one key once (`[["w", k, v]]`) or read a group of keys (`[["r", k, v], …]`). Under
 * snapshot isolation the reads of a group are totally ordered, each seeing everything the previous one saw; parallel
 * snapshot isolation lets them fork (Sovran et al., SOSP 2011). Each group is sorted by the number of writes seen, and
 * each read is compared with the next. O(n log n).
 *
 * ```ts
 * import { checkLongFork, tableOfTransactions } from 'ballotproof/checker';
 *
 * const table = tableOfTransactions([
 *   { process: 1, type: 'ok', value: [['w', 'x', 1]] },
 *   { process: 2, type: 'ok', value: [['w', 'y', 1]] },
 *   { process: 3, type: 'ok', value: [['r', 'x', 1], ['r', 'y', null]] },
 *   { process: 4, type: 'ok', value: [['r', 'x', null], ['r', 'y', 1]] },
 * ]);
 * console.log(checkLongFork(table).forks.length); // → 1
 * ```
 */
export function checkLongFork(table: OperationTable): LongForkResult {
  const operations = knownOperations(table, vocabulary);
  const multipleWrites = keyWrittenTwice(operations);
  const reads = operations.flatMap((operation) => {
    const seen = operation.type === 'ok' ? readsOf(operation.output) : null;
    return seen === null
      ? []
      : [{ operation, seen, count: [...seen.values()].filter((value) => value !== null).length }];
  });
  const groups = new Map<string, (typeof reads)[number][]>();
  for (const read of reads) {
    const group = nameOf([...read.seen.keys()].sort());
    const others = groups.get(group);
    if (others) others.push(read);
    else groups.set(group, [read]);
  }
  const forks = [...groups.values()].flatMap((group) => {
    const sorted = group.sort((a, b) => a.count - b.count);
    return sorted.flatMap((read, place): readonly Fork[] => {
      const next = sorted[place + 1];
      const isMissed = next && [...read.seen].some(([key, value]) => value !== null && next.seen.get(key) !== value);
      return isMissed ? [[read.operation, next.operation]] : [];
    });
  });
  return {
    kind: multipleWrites !== null ? 'unknown' : forks.length > 0 ? 'invalid' : reads.length === 0 ? 'unknown' : 'valid',
    ...(multipleWrites !== null && { error: `Key ${nameOf(multipleWrites)} was written more than once.` }),
    readsCount: reads.length,
    earlyReadCount: reads.filter(({ count }) => count === 0).length,
    lateReadCount: reads.filter(({ seen, count }) => count === seen.size).length,
    forks,
    multipleWrites,
  };
}

function keyWrittenTwice(operations: readonly Operation[]): unknown {
  const written = new Set<string>();
  for (const { input } of operations) {
    for (const mop of itemsOf(input)) {
      const [f, key] = itemsOf(mop);
      if (f !== 'w') continue;
      if (written.has(nameOf(key))) return key;
      written.add(nameOf(key));
    }
  }
  return null;
}

/** The value read from each key; null if the transaction also writes. */
function readsOf(output: unknown): ReadonlyMap<string, string | null> | null {
  if (!Array.isArray(output) || output.length === 0) return null;
  const seen = new Map<string, string | null>();
  for (const mop of output) {
    if (!Array.isArray(mop) || mop[0] !== 'r') return null;
    const value: unknown = mop[2] ?? null;
    seen.set(nameOf(mop[1]), value === null ? null : nameOf(value));
  }
  return seen;
}

/** Whether a transaction only writes, or only reads. */
function isPure({ type, input, output }: Operation): boolean {
  const hasOnly = (f: string, value: unknown): boolean =>
    Array.isArray(value) && value.every((mop) => Array.isArray(mop) && mop[0] === f && mop.length === 3);
  if (type !== 'ok') return input === null || hasOnly('r', input) || hasOnly('w', input);
  return hasOnly('r', output) || hasOnly('w', output ?? input);
}

const vocabulary: Vocabulary = {
  model: 'long-fork',
  expected: 'read, write or txn with either ["r", key, value] or ["w", key, value]',
  functions: { read: isPure, write: isPure, txn: isPure },
};
