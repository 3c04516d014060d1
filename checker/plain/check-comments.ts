import { itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { anyValue, knownOperations, returningList, type Vocabulary } from './known-operations.ts';
import { endOf, nameOf, type PlainResult } from './plain-result.ts';

/** A read that shows the write of `shown`, but not all writes that completed before that write began. */
export type CommentsError = Readonly<{
  read: Operation;
  shown: unknown;
  missing: readonly unknown[];
  expectedCount: number;
}>;

/** The result of `checkComments`. `unexpected`: values that were read although their write failed. */
export type CommentsResult = PlainResult<{
  readCount: number;
  errors: readonly CommentsError[];
  unexpected: readonly unknown[];
}>;

/**
 * Checks `write`s of distinct values in separate transactions, and `read`s of all values. A read that shows a write must show every
 * write that was ok before that one began (the comments workload of Jepsen's test of CockroachDB: T1 < T2, and T2 is seen without
 * T1). Completed writes form one list, and each write needs a prefix of it, so the longest prefix is compared. Linear, except for
 * sorting.
 */
export function checkComments(table: OperationTable): CommentsResult {
  const operations = knownOperations(table, vocabulary);
  const writes = operations.filter(({ f }) => f === 'write');
  const over = writes.filter(({ type }) => type === 'ok').sort((a, b) => endOf(a) - endOf(b));
  const overBefore = new Map<string, number>(); // the number of writes that had completed when each one began
  let count = 0;
  for (const { type, input, invokeIndex } of writes) {
    for (let next = over[count]; next && endOf(next) < invokeIndex; next = over[++count]);
    // If a write was repeated, a read may show its first attempt.
    if (type !== 'fail' && !overBefore.has(nameOf(input))) overBefore.set(nameOf(input), count);
  }
  const reads = operations.filter(({ f, type }) => f === 'read' && type === 'ok');
  const failed = new Map(
    writes.map(({ input }) => [nameOf(input), input] as const).filter(([name]) => !overBefore.has(name)),
  );
  const unexpected = new Set<unknown>();
  const errors = reads.flatMap((read): readonly CommentsError[] => {
    const seen = new Set(itemsOf(read.output).map(nameOf));
    let expectedCount = 0;
    for (const name of seen) {
      expectedCount = Math.max(expectedCount, overBefore.get(name) ?? 0);
      if (failed.has(name)) unexpected.add(failed.get(name));
    }
    const missing = over.slice(0, expectedCount).filter(({ input }) => !seen.has(nameOf(input)));
    if (missing.length === 0) return [];
    const shown = itemsOf(read.output).find((value) => overBefore.get(nameOf(value)) === expectedCount);
    return [{ read, shown, missing: missing.map(({ input }) => input), expectedCount }];
  });
  const kind = errors.length + unexpected.size > 0 ? 'invalid' : reads.length === 0 ? 'unknown' : 'valid';
  return { kind, readCount: reads.length, errors, unexpected: [...unexpected] };
}

const vocabulary: Vocabulary = {
  model: 'comments',
  expected: 'write, or read with a list',
  functions: { write: anyValue, read: returningList },
};
