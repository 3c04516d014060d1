import { expect, test } from 'vitest';
import { pairOps } from '#checker';
import { marksDefinition } from '#workloads';
import { faultWindows } from './fault-windows.ts';
import { stateFacts } from './state-facts.ts';
import { type TimedCall, timedHistory } from './testing/timed-history.ts';
import { type PlannedWorkload, workloadOf } from './workloads.ts';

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
    { workload, windows: 1, unread: isRead ? [] : [1], carried: [{ window: 1, keys: Number(isRead) }] },
  ]);
});

const final = { final: true };
const txn = (at: number, ...value: readonly unknown[]): TimedCall => ({ f: 'txn', at, value });
const keyless = (f: string, at: number, value: unknown, output: unknown): TimedCall => ({ f, at, value, output });
const attached = (ttl: number): readonly TimedCall[] => [
  keyless('grant', 1, { lease: 1, ttl }, null),
  keyless('attach', 2, { lease: 1, ttl, item: 3, id: 4 }, { isGone: false }),
  keyless('read', 9, null, { held: [[4, ttl]] }),
];
const put = keyless('put', 1, { id: 7, put: [2, 3] }, { revision: 1 });
const found = [2, 3].map((key) => [key, 7, 1]);
const marks = ['m0', 'm1', 'm2'].map((key, at) => on('add', at, { key }));

test.each<[string, string | PlannedWorkload, readonly TimedCall[], number]>([
  ['registers', 'register', ['a', 'b'].flatMap((key) => [on('write', 1, { key }), on('read', 9, { key })]), 2],
  ['a register that is read, and then overwritten', 'register', [on('write', 1), on('read', 9), on('write', 10)], 1],
  ['a write during the read', 'register', [on('write', 1), on('read', 9), on('write', 9.0005)], 0],
  ['a write that the fault held up', 'register', [on('write', 1), on('write', 4.9995), on('read', 9)], 0],
  ['a counter that has grown', 'counter', [on('add', 1), on('add', 8.5), on('read', 9)], 1],
  ['a bank, whose reads may lag', 'bank', [on('transfer', 1), on('read', 9), on('transfer', 10)], 0],
  ['the final read of a bank', 'bank', [on('transfer', 1), on('read', 9, final)], 1],
  ['a log', 'log', [on('send', 1), on('send', 8.5), on('poll', 9, final)], 1],
  ['a read before a write', 'rw-register', [txn(1, ['w', 'x', 1]), txn(9, ['r', 'x', 1], ['w', 'x', 2])], 1],
  ['a read after a write', 'rw-register', [txn(1, ['w', 'x', 1]), txn(9, ['w', 'x', 2], ['r', 'x', 2])], 0],
  [
    'a transaction that may be stale',
    { workload: 'rw-register', consistency: 'serializable' },
    [txn(1, ['w', 'x', 1]), txn(9, ['r', 'x', 1])],
    0,
  ],
  ['an element that came out in the fault', 'keyed-queue', [on('enqueue', 1), on('dequeue', 6), on('dequeue', 9)], 0],
  [
    'an element that a lost answer may have held',
    'keyed-queue',
    [on('enqueue', 1), on('dequeue', 2, { type: 'info' }), on('dequeue', 9, { output: null })],
    0,
  ],
  [
    'a drained element',
    'single-queue',
    [keyless('enqueue', 1, 1, 1), { f: 'dequeue', at: 2, type: 'info' }, keyless('drain', 9, null, [1])],
    1,
  ],
  ['a range', 'ranges', [put, keyless('read', 9, { read: [0, 9] }, { revision: 1, found })], 2],
  ['a range at an old revision', 'ranges', [put, keyless('read', 9, { read: [0, 9] }, { at: 1, found })], 0],
  ['the key of a lease', 'leases', attached(60), 1],
  ['the key of a lease that may have ended', 'leases', attached(5), 0],
  ['a change', 'watch', [keyless('publish', 1, 5, 12), keyless('watch', 9, { after: 0 }, [[12, 5]])], 1],
  [
    'marks that are found or listed',
    'marks',
    [
      ...marks,
      keyless('read', 8.5, null, ['m1']),
      ...['found', 'out of sight', 'out of sight'].map((output, at) =>
        on('read', 9, { key: `m${at}`, output, ...final }),
      ),
    ],
    2,
  ],
])('the keys that outlast a fault: %s', (_, workload, calls, keys) => {
  const ops = timedHistory(calls, [[5, 8]]);
  const plan = typeof workload === 'string' ? { workload } : workload;
  const facts = stateFacts(pairOps(ops), faultWindows(ops), workloadOf(plan, { marks: marksDefinition('POST /') }));
  expect(facts.map(({ carried }) => carried)).toEqual([[{ window: 1, keys }]]);
});

test('each window has its own count, and a workload without state has none', () => {
  const calls = [on('write', 1), on('read', 4), on('write', 7), on('read', 9)];
  const ops = timedHistory(calls, [
    [2, 3],
    [5, 8],
  ]);
  const factsOf = (workload: string) => stateFacts(pairOps(ops), faultWindows(ops), workloadOf({ workload }));
  expect(factsOf('register')[0]?.carried).toEqual([
    { window: 1, keys: 1 },
    { window: 2, keys: 0 },
  ]);
  expect(factsOf('unique-ids')).toEqual([]);
});
