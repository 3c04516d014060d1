import { expect, test } from 'vitest';
import type { PromisedTimes } from '#interfaces';
import { equalNodes, promisedTimes } from '#nemesis';
import { type TimedCall, timedHistory } from '../testing/timed-history.ts';
import { workloadOf } from '../workloads.ts';
import { Outages } from './outages.ts';

/** All faults end at second 10. */
function outagesOf(calls: readonly TimedCall[], workload = 'register', times?: PromisedTimes): Outages {
  const outages = new Outages(equalNodes(['n1', 'n2']), workloadOf({ workload }), {
    limitErrors: ['list-full'],
    times,
  });
  for (const op of timedHistory(calls, [[5, 10]])) outages.take(op);
  return outages;
}

/** One failure a second. */
function failing(
  f: string,
  [from, to]: readonly [number, number],
  more: Partial<TimedCall> = {},
): readonly TimedCall[] {
  return Array.from({ length: to - from + 1 }, (_, second) => ({
    at: from + second,
    f,
    key: 'k',
    type: 'fail',
    error: '503',
    ...more,
  }));
}

test('writes that fail for 20 s after the final heal are an outage, although reads succeed', () => {
  const calls = [{ at: 10.5, f: 'write' }, ...failing('write', [11, 31]), { at: 20.5, f: 'read' }];
  expect(outagesOf(calls).withoutWrites).toEqual({
    sinceMs: 11_000,
    forMs: 20_000,
    attempts: 21,
    nodes: ['n1'],
    lastError: '503',
  });
  expect(outagesOf(calls).silentNodes.size).toBe(0);
});

test('an outage that has ended counts only if every node had refused writes', () => {
  const calls = [...failing('write', [11, 31]), { at: 33, f: 'write', node: 'n2' }];
  expect(outagesOf(calls).withoutWrites).toBeNull();
  expect(outagesOf([...calls, { at: 12.5, f: 'write', node: 'n2', type: 'fail' }]).withoutWrites?.nodes).toEqual([
    'n1',
    'n2',
  ]);
});

test.each<[string, readonly TimedCall[], string?]>([
  ['time before the heal', failing('write', [5, 29])],
  ['a gap without attempts', [...failing('write', [11, 15]), ...failing('write', [30, 40])]],
  ['a write at another node', [...failing('write', [11, 40]), { at: 25.5, f: 'write', node: 'n2' }]],
  ['compare-and-sets', failing('cas', [11, 40])],
  ['dequeues', failing('dequeue', [11, 40]), 'single-queue'],
  ['a lock that is held', failing('acquire', [11, 40]), 'single-lock'],
  ['a limit of the system', failing('add', [11, 40], { error: 'list-full' }), 'single-set'],
  ['a follower', failing('read', [11, 40], { errorKind: 'not-leader' })],
])('no outage: %s', (_, calls, workload) => {
  const outages = outagesOf(calls, workload);
  expect([outages.withoutWrites, outages.silentNodes.size]).toEqual([null, 0]);
});

test('a node that serves no read is silent, although another one answers; a replica that refuses writes is not', () => {
  const other = { at: 20.5, f: 'read' };
  expect([...outagesOf([...failing('read', [11, 31], { node: 'n2' }), other]).silentNodes.keys()]).toEqual(['n2']);
  expect(outagesOf([...failing('write', [11, 31], { node: 'n2' }), other]).silentNodes.size).toBe(0);
});

test('without final reads, a node that had served is watched until it answers or counts as silent', () => {
  const until = (second: number): Outages =>
    outagesOf([{ at: 1, f: 'generate' }, ...failing('generate', [11, second])], 'unique-ids');
  expect([until(15).hasDoubtfulNode, until(15).silentNodes.size]).toEqual([true, 0]);
  expect([until(31).hasDoubtfulNode, until(31).silentNodes.size]).toEqual([false, 1]);
});

test('if a node refused its clients before any fault, refusals count as answers, but timeouts do not', () => {
  const before: readonly TimedCall[] = [
    { at: 1, f: 'add' },
    { at: 2, f: 'add', node: 'n2', type: 'fail', error: 'ask n1' },
  ];
  const silentAfter = (error: string): number =>
    outagesOf([...before, ...failing('read', [11, 40], { error, final: true })], 'single-set').silentNodes.size;
  expect([silentAfter('ask n2'), silentAfter('timeout')]).toEqual([0, 1]);
});

test('a node is not silent if its requests fail at another node', () => {
  const silent = (more: Partial<TimedCall>): number => outagesOf(failing('read', [11, 40], more)).silentNodes.size;
  expect([silent({}), silent({ answeredBy: 'n2' })]).toEqual([1, 0]);
});

const served = (node: string, at = 1): TimedCall => ({ at, f: 'read', node });
const refused = failing('read', [2, 4], { node: 'n2', errorKind: 'answer' });
const beforeFaults = {
  'both served': [served('n1'), served('n2')],
  'n2 refused': [served('n1'), ...refused],
  'n2 served and refused': [served('n1'), served('n2'), ...refused],
  'n2 was not asked': [served('n1')],
};

test.each([
  ['both served', 'answer', 'stuck'],
  ['both served', 'unknown', 'stuck'],
  ['both served', 'not-leader', 'a follower'],
  ['both served', 'maybe-follower', 'a follower'],
  ['n2 refused', 'answer', 'a follower'],
  ['n2 refused', 'closed', 'stuck'],
  ['n2 served and refused', 'answer', 'stuck'],
  ['n2 was not asked', 'answer', 'stuck'],
] as const)('if %s before the faults, n1 with errors of the kind %s is %s', (before, errorKind, is) => {
  for (const error of ['damaged', 'moved', 'block 421', 'not the leader', 'connect to n2', 'timeout']) {
    const calls = [...beforeFaults[before], served('n2', 12), ...failing('read', [11, 40], { error, errorKind })];
    const silent = outagesOf(calls).silentNodes.get('n1');
    expect(silent === undefined ? 'a follower' : 'stuck').toBe(is);
  }
});

test('followers do not excuse a lost connection that a client reports only in words', () => {
  const calls = failing('read', [11, 40], { error: 'connection refused', errorKind: 'unknown' });
  expect(outagesOf([...beforeFaults['n2 refused'], ...calls]).silentNodes.has('n1')).toBe(true);
});

test('without a stated time, an outage is recorded after 20 s, and the run waits on for its end', () => {
  const times = promisedTimes({ startSeconds: 60 });
  const refused = (f: string, to: number) => ['n1', 'n2'].flatMap((node) => failing(f, [11, to], { node }));
  const of = (calls: readonly TimedCall[]) =>
    outagesOf([{ at: 1, f: 'write' }, { at: 2, f: 'read' }, ...calls], 'register', times);
  expect([45, 101].map((to) => of(refused('write', to)).givesUpOnWrites)).toEqual([false, true]);

  const late = of([...refused('write', 45), { at: 47, f: 'write' }]);
  expect([late.withoutWrites, late.hasAny]).toMatchObject([{ forMs: 34_000, hasEnded: true }, false]);

  const reads = of([...refused('read', 45), ...['n1', 'n2'].map((node) => ({ at: 47, f: 'read', node }))]);
  expect([reads.silentNodes.get('n2'), ...reads.kinds.lost]).toMatchObject([
    { hasEnded: true },
    { f: 'read', hasEnded: true },
  ]);
});

test('after a whole wait for a failover, the run gives up on writes at the usual time', () => {
  const outages = outagesOf(failing('write', [11, 35]), 'register', promisedTimes({ startSeconds: 60 }));
  expect(outages.givesUpOnWrites).toBe(false);
  const value = { phase: 'stop', quorum: ['n1', 'n2'], faults: [], forMs: 90_000 };
  outages.take({ index: 0, process: 'nemesis', type: 'info', f: 'progress', value, timeNs: 0 });
  expect(outages.givesUpOnWrites).toBe(true);
});
