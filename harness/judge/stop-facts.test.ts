import { expect, test } from 'vitest';
import { type Op, pairOps } from '#checker';
import type { Fault } from '#interfaces';
import type { NemesisEvent } from '#nemesis';
import { cardinalityFamily } from '#quorums';
import { type Stop, stopFacts } from './stop-facts.ts';
import { workloadOf } from './workloads.ts';

type Line = Omit<Op, 'index'>;

const nodes = ['n1', 'n2', 'n3'];
const kill: Fault = { kind: 'kill', nodes: ['n1'] };
const replacement: Fault = { kind: 'replace-member', variant: 'dead', nodes: ['n3'] };
let processes = 0;

function nemesis(seconds: number, value: NemesisEvent): Line {
  return {
    process: 'nemesis',
    type: 'info',
    f: 'fault' in value ? value.fault.kind : 'progress',
    value,
    timeNs: seconds * 1e9,
  };
}

/** Without `untilS`, the fault is never healed. */
function window(number: number, fault: Fault, fromS: number, untilS?: number): readonly Line[] {
  const common = { window: number, fault };
  return [
    nemesis(fromS, { phase: 'inject', ...common, target: null }),
    nemesis(fromS, { phase: 'probe', ...common, when: 'injected', effective: true, evidence: '' }),
    ...(untilS === undefined
      ? []
      : (['healing', 'heal'] as const).map((phase) => nemesis(untilS, { phase, ...common }))),
  ];
}

function write(
  node: string,
  seconds: number,
  type: Op['type'] = 'fail',
  { f = 'write', error = 'no leader' } = {},
): readonly Line[] {
  const common = { process: processes++, f, key: 'k', value: 1, node };
  return [
    { ...common, type: 'invoke', timeNs: seconds * 1e9 },
    { ...common, type, ...(type !== 'ok' && { error }), timeNs: (seconds + 1) * 1e9 },
  ];
}

const tries = ['n2', 'n3'].flatMap((node) => [...write(node, 21), ...write(node, 40)]);

/** n2 and n3 were stuck from second 20 to 50. */
function stopOf(lines: readonly Line[], faults: readonly Fault[] = [kill]): Stop | null {
  const stop = nemesis(50, { phase: 'stop', quorum: ['n2', 'n3'], faults, forMs: 30_000 });
  const ops = [...lines, stop]
    .toSorted((one, other) => one.timeNs - other.timeNs)
    .map((line, index) => ({ ...line, index }));
  const quorums = cardinalityFamily({ nodes: 3, phase1: 2, classic: 2, fast: null });
  return stopFacts({
    ops,
    operations: pairOps(ops),
    nodes,
    quorums,
    workload: workloadOf({ workload: 'register' }),
    limitErrors: ['full'],
  });
}

test('a stop is certain if each node of the quorum has failed writes one after the other', () => {
  expect(stopOf(tries)).toEqual({
    sinceMs: 20_000,
    forMs: 30_000,
    attempts: 4,
    nodes: ['n2', 'n3'],
    lastError: 'no leader',
    faults: ['kill n1'],
    doubt: null,
  });
});

test.each([
  ['one node was not tried', [...write('n2', 21), ...write('n2', 40)]],
  [
    'the writes of a node overlapped',
    [...write('n2', 21), ...write('n2', 40), ...write('n3', 21), ...write('n3', 21.5)],
  ],
  [
    'only the values were refused',
    ['n2', 'n3'].flatMap((node) => [21, 40].flatMap((at) => write(node, at, 'fail', { f: 'cas' }))),
  ],
])('it proves nothing if %s', (_, lines) => {
  expect(stopOf(lines)?.doubt).toBe('few-writes');
});

test('it is no stop if a write succeeded, or met a limit that the definition declares', () => {
  expect(stopOf([...tries, ...write('n2', 30, 'ok')])).toBeNull();
  expect(stopOf([...tries, ...write('n2', 30, 'fail', { error: 'full' })])).toBeNull();
});

test('a change of members excuses a stop only if a node of the quorum had no time to hear of it', () => {
  const changed = [...tries, ...window(0, replacement, 1, 2)];
  const writeWithout = (node: string): readonly Line[] => [
    ...window(1, { kind: 'pause', nodes: [node] }, 5, 9),
    ...write('n3', 6, 'ok'),
  ];
  expect(stopOf([...changed, ...write('n3', 6, 'ok')])?.doubt).toBeNull();
  expect(stopOf([...changed, ...write('n3', 2.1, 'ok')])?.doubt).toBe('members');
  expect(stopOf([...changed, ...writeWithout('n2')])?.doubt).toBe('members');
  expect(stopOf([...changed, ...writeWithout('n1')])?.doubt).toBeNull();
});

test('without a fault, only a change that is unfinished excuses a stop', () => {
  expect(stopOf([...tries, ...window(0, replacement, 1, 2)], [])?.doubt).toBeNull();
  expect(stopOf([...tries, ...window(0, replacement, 1)], [])?.doubt).toBe('members');
});
