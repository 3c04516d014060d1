import { describe, expect, test } from 'vitest';
import type { WorkloadDefinition } from '#interfaces';
import { equalNodes } from '#nemesis';
import { type TimedCall, timedHistory } from '../testing/timed-history.ts';
import { workloadOf } from '../workloads.ts';
import type { OperationKinds } from './operation-kinds.ts';
import { Outages } from './outages.ts';

const next: WorkloadDefinition['next'] = () => ({ f: 'order' });
const custom = {
  shop: { next, check: () => [] },
  cells: { next, check: 'register' },
  site: { next, check: () => [], operations: { order: { access: 'read', records: 'response', answersStatus: true } } },
} as const;

/** The faults last from second 5 to second 10. */
function kindsOf(workload: string, calls: readonly TimedCall[]): OperationKinds {
  const outages = new Outages(equalNodes(['n1', 'n2']), workloadOf({ workload }, custom), {});
  for (const op of timedHistory(calls, [[5, 10]])) outages.take(op);
  return outages.kinds;
}

function lostIn(workload: string, calls: readonly TimedCall[]): readonly string[] {
  return kindsOf(workload, calls).lost.map(({ name, doubt }) => `${name}: ${doubt ?? 'proved'}`);
}

/** One failure a second for 20 s after the faults, through both nodes. */
function failing(f: string, more: Partial<TimedCall> = {}): readonly TimedCall[] {
  const failure = { f, type: 'fail', error: 'unavailable' } as const;
  return Array.from({ length: 21 }, (_, at) => ({ at: 11 + at, node: `n${1 + (at % 2)}`, ...failure, ...more }));
}

test.each<[string, string, Partial<TimedCall>, string]>([
  ['log', 'send', {}, 'proved'],
  ['log', 'committed', {}, 'proved'],
  ['register', 'read', { error: 'not the leader' }, 'proved'],
  ['register', 'cas', { refusedBy: 'node', error: 'empty reply' }, 'proved'],
  ['register', 'cas', { type: 'info', error: 'timeout' }, 'proved'],
  ['register', 'cas', { error: 'another value (412)' }, 'may-fail'],
  ['register', 'cas', { refusedBy: 'node', node: 'n1' }, 'few-attempts'],
  ['single-queue', 'dequeue', { refusedBy: 'node' }, 'proved'],
  ['single-queue', 'dequeue', { error: 'nothing there' }, 'may-fail'],
  ['single-lock', 'release', {}, 'may-fail'],
  ['keyed-lock', 'acquire', { type: 'info' }, 'proved'],
  ['keyed-lock', 'acquire', { type: 'info', error: 'damaged', errorKind: 'answer' }, 'proved'],
  ['shop', 'order', { type: 'info' }, 'proved'],
  ['shop', 'order', { refusedBy: 'node', error: 'empty reply' }, 'proved'],
  ['shop', 'order', { error: 'sold out' }, 'may-fail'],
  ['shop', 'order', { type: 'info', refusedBy: 'value' }, 'may-fail'],
  ['cells', 'write', {}, 'proved'],
])('%s: a %s that has worked and then only ends as %j is lost: %s', (workload, f, failure, doubt) => {
  const calls = [{ at: 1, f }, ...failing(f, failure)];
  expect(lostIn(workload, calls)).toEqual([`${f}: ${doubt}`]);
  expect(lostIn(workload, [...calls, { at: 25.5, f }])).toEqual([]);
});

test.each([
  [200, 404, ['order: may-fail']],
  [302, 401, ['order: may-fail']],
  [200, 204, []],
  [404, 404, []],
  [404, 200, []],
])('status %i before the faults and %i after them loses %j', (before, after, lost) => {
  const later = failing('order', { type: 'ok', value: after });
  expect(lostIn('site', [{ at: 1, f: 'order', value: before }, ...later])).toEqual(lost);
});

test.each([
  [30, false],
  [40, true],
])('failures until %i s after a move are an outage: %s', (seconds, isOutage) => {
  const outages = new Outages(equalNodes(['n1']), workloadOf({ workload: 'log' }, {}), {});
  const fault = { kind: 'kill', variant: 'move', nodes: ['db'] };
  const value = { phase: 'probe', window: 0, when: 'injected', fault, effective: true, evidence: '' };
  const calls = Array.from({ length: seconds }, (_, at): TimedCall => ({ at: 10.5 + at, f: 'send', type: 'fail' }));
  for (const op of timedHistory([{ at: 1, f: 'send' }, ...calls], [[5, 10]])) {
    if (op.f === 'heal-all') outages.take({ ...op, f: 'kill', value });
    outages.take(op);
  }
  expect([outages.withoutWrites !== null, outages.kinds.open.length === 0]).toEqual([isOutage, isOutage]);
});

test('a failure that the data excludes is a refusal, whatever its words', () => {
  const written = (at: number): TimedCall => ({ at, f: 'write', value: 7 });
  const casAfter = (writes: readonly TimedCall[], from: number): unknown =>
    lostIn('register', [{ at: 1, f: 'cas' }, ...writes, ...failing('cas', { value: [from, 8], error: 'mismatch' })]);
  expect(casAfter([written(10.5)], 7)).toEqual(['cas: proved']);
  expect(casAfter([written(10.5)], 6)).toEqual(['cas: may-fail']);
  expect(casAfter([written(10.5), { ...written(10.5), value: 6 }], 6)).toEqual(['cas: may-fail']);
  const empty = [{ at: 1, f: 'dequeue' }, { at: 10.5, f: 'enqueue' }, ...failing('dequeue', { error: 'empty' })];
  expect(lostIn('single-queue', empty)).toEqual(['dequeue: proved']);
  expect(lostIn('single-queue', [...empty, { at: 10.7, f: 'dequeue', type: 'info' }])).toEqual([
    'dequeue: few-attempts',
  ]);
});

test.each<[Partial<TimedCall>, readonly string[]]>([
  [{ error: 'sold out' }, []],
  [{ type: 'info', refusedBy: 'value' }, []],
  [{ refusedBy: 'node' }, ['order: may-fail']],
])('a custom operation that also ended as %j before the faults is lost: %j', (failure, lost) => {
  const [first] = failing('order', failure);
  expect(
    lostIn('shop', [{ at: 1, f: 'order' }, { f: 'order', ...first, at: 2 }, ...failing('order', failure)]),
  ).toEqual(lost);
});

test('a custom operation has to come back through each node, unless only a leader may serve it', () => {
  const [atFirst, atSecond] = ['n1', 'n2'].map((node) => ({ at: 1, f: 'order', node })) as [TimedCall, TimedCall];
  const after = [{ ...atFirst, at: 31.5 }, ...failing('order', { type: 'info', node: 'n2' })];
  expect(lostIn('shop', [atFirst, atSecond, ...after])).toEqual(['order through n2: proved']);
  expect(lostIn('shop', [{ ...atFirst, type: 'info' }, atSecond, ...after])).toEqual([]);
  expect(lostIn('shop', [{ ...atFirst, answeredBy: 'n2' }, atSecond, ...after])).toEqual([]);
});

test.each([
  ['answer', ['order through n2: proved']],
  ['maybe-follower', ['order through n2: may-follow']],
  ['not-leader', []],
] as const)('a node that goes on to refuse with errors of the kind %s loses %j', (errorKind, lost) => {
  const served = [1, 10.5].flatMap((at) => ['n1', 'n2'].map((node) => ({ at, f: 'order', node })));
  const refused = failing('order', { type: 'info', node: 'n2', errorKind });
  expect(lostIn('shop', [...served, ...refused, { at: 31.5, f: 'order', node: 'n1' }])).toEqual(lost);
  // If all nodes refuse, no leader is left.
  expect(lostIn('shop', [...served, ...failing('order', { type: 'info', errorKind })])).toEqual(['order: proved']);
});

describe('after two nodes have served an operation', () => {
  const served = (f: string): readonly TimedCall[] => [
    ...['n1', 'n2'].map((node) => ({ at: 1, f, node })),
    ...[10.5, 31.5].map((at) => ({ at, f, node: 'n1' })),
  ];
  const answer = { f: 'order', type: 'fail', error: 'sold out', errorKind: 'answer' } as const;
  const atSecond = failing('order', { ...answer, node: 'n2' });

  test.each<[string, readonly TimedCall[], readonly string[]]>([
    ['is new', atSecond, ['order through n2: may-fail']],
    ['came before the faults too', [{ ...answer, at: 2 }, ...atSecond], []],
    ['later comes from the other node too', [...atSecond, { ...answer, at: 32 }], []],
    ['lasts for only 5 s', atSecond.slice(0, 6), []],
    ['has no kind', failing('order', { node: 'n2' }), []],
    [
      'interrupts its refusals',
      [...failing('order', { type: 'info', node: 'n2' }), { ...answer, node: 'n2', at: 20.5 }],
      ['order through n2: few-attempts'],
    ],
  ])('the only answer of one of them %s', (_, calls, lost) => {
    expect(lostIn('shop', [...served('order'), ...calls])).toEqual(lost);
  });

  test.each([
    ['shop', 'order'],
    ['unique-ids', 'generate'],
  ])('%s: only a declared follower may go on to refuse it', (workload, f) => {
    const lostWith = (errorKind: 'maybe-follower' | 'not-leader'): readonly string[] =>
      lostIn(workload, [...served(f), ...failing(f, { node: 'n2', errorKind })]);
    expect(lostWith('maybe-follower')).toEqual([`${f} through n2: may-follow`]);
    expect(lostWith('not-leader')).toEqual([]);
  });

  test.each([
    ['shop', 'order', 'maybe-follower', 'timeout', 32, 'may-follow'],
    ['shop', 'order', 'answer', 'maybe-follower', 10.7, 'proved'],
    ['unique-ids', 'generate', 'maybe-follower', 'answer', 20.5, 'may-follow'],
  ] as const)('%s: if %s ends in %s, one %s at second %d changes nothing', (workload, f, usual, odd, at, doubt) => {
    const failure = { f, type: 'info', node: 'n2' } as const;
    const calls = [...served(f), ...failing(f, { ...failure, errorKind: usual }), { ...failure, at, errorKind: odd }];
    expect(lostIn(workload, calls)).toEqual([`${f} through n2: ${doubt}`]);
  });
});

test('the success of one kind says nothing about another', () => {
  const writes = { f: 'txn', value: [['append', 'a0', 1]] };
  const reads = { f: 'txn', value: [['r', 'a0', null]] };
  const calls = [{ at: 1, ...writes }, { at: 2, ...reads }, ...failing('txn', reads), { at: 25.5, ...writes }];
  expect(lostIn('append', calls)).toEqual(['txn that only reads: proved']);
});

test('an error from before the faults is an answer, also with other numbers', () => {
  const before: readonly TimedCall[] = [
    { at: 1, f: 'cas' },
    { at: 2, f: 'cas', type: 'fail', error: 'found 7' },
  ];
  expect(lostIn('register', [...before, ...failing('cas', { error: 'found 9' })])).toEqual(['cas: may-fail']);
  expect(
    lostIn('register', [{ at: 1, f: 'cas' }, { at: 10.5, f: 'cas' }, ...failing('cas', { error: 'no value' })]),
  ).toEqual([]);
});

test('a kind that only failed before the faults is not offered, and one that was never tried proves nothing', () => {
  expect(lostIn('log', [{ at: 1, f: 'commit', type: 'fail' }, ...failing('commit')])).toEqual([]);
  expect(lostIn('log', failing('commit'))).toEqual(['commit: never-worked']);
});

test.each<Partial<TimedCall>>([{ error: 'held by another client' }, { type: 'info', error: 'timeout' }])(
  'a lock that a lost client may hold need not be granted again: %j',
  (failure) => {
    const lost = { at: 6, f: 'acquire', type: 'info' } as const;
    expect(lostIn('single-lock', [{ at: 1, f: 'acquire' }, lost, ...failing('acquire', failure)])).toEqual([]);
  },
);

test('a kind is open until it has succeeded after the faults, or has failed for 20 s', () => {
  const openAfter = (calls: readonly TimedCall[]): unknown => kindsOf('log', [{ at: 1, f: 'send' }, ...calls]).open;
  expect(openAfter([])).toEqual([{ name: 'send', of: 'send', hasFailed: false }]);
  expect(openAfter([{ at: 11, f: 'send' }])).toEqual([]);
  expect(openAfter([{ at: 10.5, f: 'send' }, ...failing('send').slice(0, 2)])).toEqual([
    { name: 'send', of: 'send', hasFailed: true },
  ]);
  expect(openAfter(failing('send'))).toEqual([]);
});

test.each([
  [[200], 401, ['order: proved']],
  [[200], 302, ['order: proved']],
  [[404, 200], 404, ['order: proved']],
  [[200, 404], 404, []],
  [[200], 429, ['order: may-fail']],
])('a read that got %j before the faults, and is denied with %i after them, loses %j', (before, after, lost) => {
  const answer = (output: number): Partial<TimedCall> => ({
    type: 'ok',
    output,
    ...(output >= 300 && { deniedWith: output }),
  });
  const earlier = before.map((status, at) => ({ at, f: 'order', ...answer(status) }));
  expect(lostIn('site', [...earlier, ...failing('order', answer(after))])).toEqual(lost);
});
