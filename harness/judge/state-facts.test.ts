import { expect, test } from 'vitest';
import { pairOps } from '#checker';
import { faultWindows } from './fault-windows.ts';
import { stateFacts } from './state-facts.ts';
import { type TimedCall, timedHistory } from './testing/timed-history.ts';
import { workloadOf } from './workloads.ts';

const on = (f: string, at: number, more: Partial<TimedCall> = {}): TimedCall => ({
  f,
  at,
  key: 'k',
  value: 1,
  ...more,
});

test.each<[string, string, readonly TimedCall[], boolean]>([
  ['a write before and a read after', 'register', [on('write', 1), on('read', 9)], true],
  ['a read only during the fault', 'register', [on('write', 1), on('read', 6)], false],
  ['a failed read', 'register', [on('write', 1), on('read', 9, { type: 'fail' })], false],
  ['a read of another key', 'register', [on('write', 1), on('read', 9, { key: 'other' })], false],
  ['a write that was not acknowledged', 'register', [on('write', 1, { type: 'info' }), on('read', 9)], false],
  ['a register that was overwritten', 'register', [on('write', 1), on('write', 8.5), on('read', 9)], false],
  ['a set that has grown', 'keyed-set', [on('add', 1), on('add', 8.5), on('read', 9)], true],
  ['a set that was empty', 'keyed-set', [on('add', 6), on('read', 9)], false],
  ['an element that stayed', 'keyed-queue', [on('enqueue', 1), on('dequeue', 9)], true],
  [
    'a queue that was emptied',
    'keyed-queue',
    [on('enqueue', 1), on('dequeue', 2), on('dequeue', 9, { output: null })],
    false,
  ],
])('%s', (_, workload, calls, isRead) => {
  const ops = timedHistory(calls, [[5, 8]]);
  expect(stateFacts(pairOps(ops), faultWindows(ops), workloadOf({ workload }))).toEqual([
    { workload, windows: 1, unread: isRead ? [] : [1] },
  ]);
});
