import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { knownOperations, returning, type Vocabulary } from './known-operations.ts';
import { endOf, type PlainResult } from './plain-result.ts';

/** The lowest value that a read may return, the value that it returned, and the highest. */
export type CounterRead = readonly [lowest: number, actual: number, highest: number];

/** All completed reads, and those outside their bounds. */
export type CounterResult = PlainResult<{ reads: readonly CounterRead[]; errors: readonly CounterRead[] }>;

/**
 * Checks `read`s of a counter that starts at 0 and changes by `add`, `increment` and `decrement`. Changes that completed before
 * a read began count. Those that ran during the read, or crashed before it ended, may count: increments raise the upper bound,
 * decrements lower the lower bound. Without decrements these are the bounds of Jepsen's checker. A read of null is 0. O(n log n).
 */
export function checkCounter(table: OperationTable): CounterResult {
  const operations = knownOperations(table, vocabulary).filter(({ type }) => type !== 'fail');
  const events = operations.flatMap((operation) => [
    { at: operation.invokeIndex, isEnd: false, operation },
    ...(operation.type === 'ok' ? [{ at: endOf(operation), isEnd: true, operation }] : []),
  ]);
  events.sort((a, b) => a.at - b.at);
  const begun = { increments: 0, decrements: 0 };
  const completed = { increments: 0, decrements: 0 };
  const completedAtCall = new Map<number, typeof completed>();
  const reads: CounterRead[] = [];
  for (const { isEnd, operation } of events) {
    const { f, output, invokeIndex } = operation;
    if (f !== 'read') {
      const change = changeOf(operation);
      const sums = isEnd ? completed : begun;
      if (change > 0) sums.increments += change;
      else sums.decrements += change;
    } else if (!isEnd) completedAtCall.set(invokeIndex, { ...completed });
    else {
      const before = completedAtCall.get(invokeIndex) ?? completed;
      reads.push([before.increments + begun.decrements, Number(output), begun.increments + before.decrements]);
    }
  }
  const errors = reads.filter(([lowest, actual, highest]) => !(lowest <= actual && actual <= highest));
  if (reads.length === 0) return { kind: 'unknown', error: 'No read succeeded.', reads, errors };
  return { kind: errors.length > 0 ? 'invalid' : 'valid', reads, errors };
}

/** The amount by which an operation changes the counter: 1 if it has no amount. */
function changeOf({ f, input }: Operation): number {
  const amount = Number(input ?? 1);
  return f === 'decrement' || f === 'dec' ? -amount : amount;
}

function isAmount(value: unknown): boolean {
  return value === null || typeof value === 'number' || (typeof value === 'string' && /^-?\d+$/.test(value));
}

function hasAmount({ input }: Operation): boolean {
  return isAmount(input ?? null);
}

const vocabulary: Vocabulary = {
  model: 'jepsen-counter',
  expected: 'add, increment, decrement or read with numbers',
  functions: {
    add: hasAmount,
    increment: hasAmount,
    inc: hasAmount,
    decrement: hasAmount,
    dec: hasAmount,
    read: returning(isAmount),
  },
};
