import { expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import type { Op } from '../history/op.ts';

/** One operation after the other. */
function historyOf(...operations: readonly (readonly [f: string, key: string, value: number])[]): Op[] {
  return operations.flatMap(([f, key, value], at): Op[] => [
    { index: 2 * at, process: 0, type: 'invoke', f, key, value: f === 'read' ? null : value, timeNs: 2 * at },
    { index: 2 * at + 1, process: 0, type: 'ok', f, key, value, timeNs: 2 * at + 1 },
  ]);
}

/** The number of the operation that each explanation blames. */
function culprits(history: readonly Op[]): readonly number[] {
  const { explanations = [] } = checkHistory(history, { model: 'register', explain: true });
  return explanations.flatMap((one) =>
    one.kind === 'linearizability' ? (one.operations[one.culprit]?.invokeIndex ?? -2) / 2 : [],
  );
}

test('of several stale reads of one value, the first is explained', () => {
  const stale = ['read', 'a', 1] as const;
  expect(culprits(historyOf(['write', 'a', 1], stale, ['write', 'a', 2], stale, stale, stale, stale))).toEqual([3]);
});

test('the key that fails first is explained first', () => {
  const writes = [
    ['write', 'a', 1],
    ['write', 'a', 2],
    ['write', 'b', 3],
    ['write', 'b', 4],
  ] as const;
  expect(culprits(historyOf(...writes, ['read', 'b', 3], ['read', 'a', 1]))).toEqual([4, 5]);
});

test('a stale read comes before a later value that nobody wrote', () => {
  expect(culprits(historyOf(['write', 'a', 1], ['write', 'a', 2], ['read', 'a', 1], ['read', 'a', 9]))).toEqual([2]);
});
