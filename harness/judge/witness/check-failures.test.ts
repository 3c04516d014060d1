import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { checkFailures } from './check-failures.ts';

const at = { key: 'r0', node: 'n1', timeNs: 0 };
const read: readonly Op[] = [
  { ...at, index: 2, process: 1, type: 'invoke', f: 'read', value: null },
  { ...at, index: 3, process: 1, type: 'ok', f: 'read', value: 5 },
];
function failedWrite(error: string): readonly Op[] {
  return [
    { ...at, index: 0, process: 0, type: 'invoke', f: 'write', value: 5 },
    { ...at, index: 1, process: 0, type: 'fail', f: 'write', value: 5, error },
  ];
}

test('a timed-out write recorded as fail is blamed on the clients, not the nodes', () => {
  const [sentence = ''] = checkFailures([...failedWrite('timed out'), ...read], 'my-kv');
  expect(sentence).toContain('1 operation is recorded as never sent, but a client read what was written: operation 1');
  expect(sentence).toContain('The clients of my-kv may report "fail" only if');
  expect(checkFailures([...failedWrite('timed out'), ...read], null)[0]).not.toContain('may report');
});

test('a write that the system rejected but still executed is left to the checker', () => {
  expect(checkFailures([...failedWrite('conflict'), ...read], 'my-kv')).toEqual([]);
  const answered = failedWrite('timed out').map((op): Op => ({ ...op, errorKind: 'answer' }));
  expect(checkFailures([...answered, ...read], 'my-kv')).toEqual([]);
});

test('a failed write whose value is never read is not reported', () => {
  expect(checkFailures(failedWrite('timed out'), 'my-kv')).toEqual([]);
});

test('after a fault, the value of a write that got no connection may be a torn one, and is left to the checker', () => {
  const power: Op = { index: 2, timeNs: 0, process: 'nemesis', type: 'info', f: 'power', value: null };
  const later = [power, ...read.map((op) => ({ ...op, index: op.index + 1 }))];
  expect(checkFailures([...failedWrite('connection refused'), ...later], 'my-kv')).toEqual([]);
  expect(checkFailures([...failedWrite('connection refused'), ...read], 'my-kv')).toHaveLength(1);
  expect(checkFailures([...failedWrite('timed out'), ...later], 'my-kv')).toHaveLength(1);
});
