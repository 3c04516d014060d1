import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { anyValue, knownOperations, returning, type Vocabulary } from './known-operations.ts';
import { endOf, type PlainResult } from './plain-result.ts';

/** A read that returned less than a read that had completed before it began. */
export type Regression = Readonly<{ key: string; earlier: Operation; later: Operation; from: number; to: number }>;

/** The result of `checkMonotonic`. */
export type MonotonicResult = PlainResult<{
  readCount: number;
  regressionCount: number;
  regressions: readonly Regression[];
}>;

/**
 * Checks `read`s of registers that only grow. They return a number, or a map from keys to numbers. No read may return less than a
 * read that had completed before it began. O(n log n) in the numbers read.
 */
export function checkMonotonic(table: OperationTable): MonotonicResult {
  const reads = knownOperations(table, vocabulary).filter(({ f, type }) => f === 'read' && type === 'ok');
  const byCall = reads.toSorted((a, b) => a.invokeIndex - b.invokeIndex);
  const byEnd = reads.toSorted((a, b) => endOf(a) - endOf(b));
  const greatest = new Map<string, Readonly<{ read: Operation; value: number }>>(); // among completed reads
  const regressions: Regression[] = [];
  let next = 0;
  for (const later of byCall) {
    for (let over = byEnd[next]; over && endOf(over) < later.invokeIndex; over = byEnd[++next]) {
      for (const [key, value] of numbersOf(over.output)) {
        if (value > (greatest.get(key)?.value ?? Number.NEGATIVE_INFINITY)) greatest.set(key, { read: over, value });
      }
    }
    const isGone = later.output === null;
    for (const [key, to] of isGone
      ? [...greatest.keys()].map((each) => [each, Number.NEGATIVE_INFINITY] as const)
      : numbersOf(later.output)) {
      const before = greatest.get(key);
      if (before && to < before.value) regressions.push({ key, earlier: before.read, later, from: before.value, to });
    }
  }
  const kind =
    regressions.length > 0
      ? 'invalid'
      : reads.every(({ output }) => !numbersOf(output).some(([, value]) => Number.isFinite(value)))
        ? 'unknown'
        : 'valid';
  return { kind, readCount: reads.length, regressionCount: regressions.length, regressions };
}

/** A register that does not exist is below every number. NaN: the value is no number. */
function numbersOf(output: unknown): readonly (readonly [key: string, value: number])[] {
  const entries = typeof output === 'object' && output !== null ? Object.entries(output) : [['', output] as const];
  return entries.map(([key, value]) => [
    key,
    typeof value === 'number' ? value : value === null ? Number.NEGATIVE_INFINITY : Number.NaN,
  ]);
}

const vocabulary: Vocabulary = {
  model: 'monotonic',
  expected: 'write, add, increment, or read with a number or a map of numbers',
  functions: {
    write: anyValue,
    add: anyValue,
    increment: anyValue,
    inc: anyValue,
    read: returning((output) => !numbersOf(output).some(([, value]) => Number.isNaN(value))),
  },
};
