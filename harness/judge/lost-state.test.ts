import { expect, test } from 'vitest';
import { judgeHistory } from './judge-history.ts';
import { lostState } from './lost-state.ts';
import { type TimedCall, timedHistory } from './testing/timed-history.ts';
import { workloadOf } from './workloads.ts';

/** With a fault from second 5 to second 8. */
function anomaly(workload: string, calls: readonly TimedCall[], mayLag = false): string | undefined {
  return lostState(timedHistory(calls, [[5, 8]]), workloadOf({ workload }), { mayLag })?.anomaly;
}

const opening = { a: 10, b: 10, c: 10, d: 10, e: 10, f: 10, g: 10, h: 10 };
const transfer = { from: 'a', to: 'b', amount: 3 };
const moved = { ...opening, a: 7, b: 13 };
const txn = (...micro: readonly unknown[]): unknown => [micro];

test.each<[string, Omit<TimedCall, 'at'>, Omit<TimedCall, 'at'>, unknown, unknown]>([
  ['bank', { f: 'transfer', key: 'k', value: transfer }, { f: 'read', key: 'k' }, moved, opening],
  ['monotonic', { f: 'increment', key: 'k', output: 1 }, { f: 'read', key: 'k' }, 1, 0],
  ['single-set', { f: 'add', value: 4 }, { f: 'read' }, [4], []],
  [
    'append',
    { f: 'txn', value: txn('append', 'k', 1) },
    { f: 'txn', value: txn('r', 'k', null) },
    txn('r', 'k', [1]),
    txn('r', 'k', null),
  ],
  [
    'rw-register',
    { f: 'txn', value: txn('w', 'k', 1) },
    { f: 'txn', value: txn('r', 'k', null) },
    txn('r', 'k', 1),
    txn('r', 'k', null),
  ],
])('%s: a node that forgets is convicted, and one that lags is not', (workload, write, read, kept, blank) => {
  const before = [
    { ...write, at: 1 },
    { ...read, at: 2, output: kept },
  ];
  const after = (more: Partial<TimedCall>, mayLag = false): string | undefined =>
    anomaly(
      workload,
      [...before, { ...read, at: 9, output: blank, ...more }, { ...read, at: 12, output: kept, final: true }],
      mayLag,
    );
  expect(after({ output: kept })).toBeUndefined();
  expect(after({})).toMatch(/^Stale read on n1: .* never been written/);
  expect(after({}, true)).toBeUndefined();
  expect(after({ node: 'n2' })).toBeUndefined();
  expect(after({ node: 'n2', final: true }, true)).toMatch(/^Lost write on n2: the final read of /);
  const last = { ...read, at: 9, output: blank, final: true };
  expect(anomaly(workload, [{ ...write, at: 1, type: 'info' }, last])).toBeUndefined();
});

test('a bank may hold a transfer with an unknown outcome, but must not lose one of several', () => {
  const other = { from: 'c', to: 'd', amount: 1 };
  const found = (type: 'ok' | 'info', output: unknown): string | undefined =>
    anomaly('bank', [
      { at: 1, f: 'transfer', key: 'k', value: transfer },
      { at: 2, f: 'transfer', key: 'k', value: other, type },
      { at: 9, f: 'read', key: 'k', output, final: true },
    ]);
  expect(found('info', moved)).toBeUndefined();
  expect(found('info', { ...moved, c: 9, d: 11 })).toBeUndefined();
  expect(found('ok', moved)).toContain('lacked a transfer of the account c');
});

test.each([
  ['single-set', 'add', 'read', [1]],
  ['keyed-set', 'add', 'read', [1]],
  ['single-queue', 'enqueue', 'drain', [1]],
  ['keyed-queue', 'enqueue', 'dequeue', 1],
  ['counter', 'add', 'read', 1],
])('%s: its own model convicts a failed operation that took effect', async (workload, add, read, output) => {
  const ops = timedHistory(
    [
      { at: 1, f: add, key: 'k', value: 1, type: 'fail' },
      { at: 2, f: read, key: 'k', output },
    ],
    [],
  );
  const limits = { timeLimitMs: 60_000, signal: new AbortController().signal };
  expect((await judgeHistory(ops, workloadOf({ workload }), limits)).kind).toBe('invalid');
});
