import { itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { knownOperations, type Vocabulary } from './known-operations.ts';
import { nameOf, type PlainResult } from './plain-result.ts';

/** Two reads, each of which saw a write that the other one missed. */
export type Fork = readonly [Operation, Operation];

type Read = Readonly<{ operation: Operation; seen: ReadonlyMap<string, string | null>; count: number; group: string }>;

/** The result of `checkLongFork`. */
export type LongForkResult = PlainResult<{
  readsCount: number;
  /** Reads that saw no writes, and reads that saw all of them. They cannot show a fork. */
  earlyReadCount: number;
  lateReadCount: number;
  forks: readonly Fork[];
  /** Keys whose value was read although its write failed. */
  unexpected: readonly unknown[];
  /** A key that was written more than once, so that the verdict is unknown. */
  multipleWrites: unknown;
}>;

/**
 * Checks transactions that write one key once (`[["w", k, v]]`) or read a group of keys (`[["r", k, v], …]`). Under
 * snapshot isolation the reads of a group are totally ordered, each seeing everything the previous one saw; parallel
 * snapshot isolation lets them fork (Sovran et al., SOSP 2011). Each group is sorted by the number of writes seen, and
 * each read is compared with the next. O(n log n), if no key is in two groups.
 */
export function checkLongFork(table: OperationTable): LongForkResult {
  const operations = knownOperations(table, vocabulary);
  const multipleWrites = keyWrittenTwice(operations);
  const reads = operations.flatMap((operation): readonly Read[] => {
    const seen = operation.type === 'ok' ? readsOf(operation.output) : null;
    if (seen === null) return [];
    const count = [...seen.values()].filter((value) => value !== null).length;
    return [{ operation, seen, count, group: nameOf([...seen.keys()].sort()) }];
  });
  const inGroups = [...Map.groupBy(reads, ({ group }) => group).values()].flatMap((group) => {
    const sorted = group.sort((a, b) => a.count - b.count);
    return sorted.flatMap((read, place): readonly Fork[] => {
      const next = sorted[place + 1];
      const isMissed = next && [...read.seen].some(([key, value]) => value !== null && next.seen.get(key) !== value);
      return isMissed ? [[read.operation, next.operation]] : [];
    });
  });
  const forks = inGroups.length > 0 ? inGroups : forkAcrossGroups(reads);
  const unexpected = failedWritesSeen(operations, reads);
  return {
    kind:
      multipleWrites !== null
        ? 'unknown'
        : forks.length + unexpected.length > 0
          ? 'invalid'
          : reads.length === 0
            ? 'unknown'
            : 'valid',
    ...(multipleWrites !== null && { error: `Key ${nameOf(multipleWrites)} was written more than once.` }),
    readsCount: reads.length,
    earlyReadCount: reads.filter(({ count }) => count === 0).length,
    lateReadCount: reads.filter(({ seen, count }) => count === seen.size).length,
    forks,
    unexpected,
    multipleWrites,
  };
}

/** The first fork between reads that share only some keys. Each read costs at most the square of its number of keys. */
function forkAcrossGroups(reads: readonly Read[]): readonly Fork[] {
  const answers = reads
    .filter(({ seen, count }) => count > 0 && count < seen.size)
    .flatMap((read) => [...read.seen].map(([key, value]) => ({ key, isSeen: value !== null, read })));
  for (const ofKey of Map.groupBy(answers, ({ key }) => key).values()) {
    if (ofKey.every(({ read }) => read.group === ofKey[0]?.read.group)) continue;
    const seenWithout = new Map<string, Operation>(); // the keys that were seen while this one was missing
    for (const { read } of ofKey.filter(({ isSeen }) => !isSeen))
      for (const [key, value] of read.seen) if (value !== null) seenWithout.set(key, read.operation);
    for (const { read } of ofKey.filter(({ isSeen }) => isSeen)) {
      for (const [key, value] of read.seen) {
        const other = value === null ? seenWithout.get(key) : undefined;
        if (other) return [[read.operation, other]];
      }
    }
  }
  return [];
}

function failedWritesSeen(operations: readonly Operation[], reads: readonly Read[]): readonly unknown[] {
  const failed = operations
    .flatMap(({ type, input }) => (type === 'fail' ? itemsOf(input).map(itemsOf) : []))
    .filter(([f]) => f === 'w');
  const values = new Map(failed.map(([, key, value]) => [nameOf(key), nameOf(value)]));
  const keys = reads.flatMap(({ seen }) => [...seen.keys()].filter((key) => seen.get(key) === values.get(key)));
  return [...new Set(keys)].map((key): unknown => JSON.parse(key));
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
