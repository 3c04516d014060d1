import { describe, expect, test } from 'vitest';
import type { Op } from '#checker';
import { addedFaults, Outages, workloadOf } from '#harness/judge';
import { equalNodes } from '#nemesis';
import { type TimedCall, timedHistory } from '../harness/judge/testing/timed-history.ts';
import { upgradeFacts } from './facts.ts';
import { upgradeHistory, upgradeObservations, upgradePlan } from './index.ts';

const nodes = ['n1', 'n2'];
const first = { version: 1, nodes, schedule: [] };
/** A run that tried each kind of operation after its faults, and recorded the reasons of errors only as words. */
const inWords = { ...first, readsBack: true, triesEachKind: true };
const today = { version: 2, nodes, schedule: [] };

describe('a plan', () => {
  const step = (fault: object, target: string | null = null) => ({ plan: { on: 'nodes', fault, target } });
  const compact = { kind: 'action', name: 'compact', nodes };

  test('loses its switches, and gets the faults that it has declared', () => {
    const schedule = [step(compact), step({ kind: 'kill', nodes }), step(compact)];
    const plan = upgradePlan({ ...inWords, schedule, judgesReach: true, branch: { atMs: 1, seed: 2 } });
    expect(Object.keys(plan).toSorted()).toEqual(['append', 'declaredFaults', 'nodes', 'schedule', 'version']);
    expect(plan).toMatchObject({ version: 2, declaredFaults: ['compact'] });
    expect(upgradePlan(plan)).toEqual(plan);
  });

  test('with a dense schedule demands no fault that its run may not have reached', () => {
    expect(upgradePlan({ ...first, when: 'any', schedule: [step(compact)] }).declaredFaults).toEqual([]);
  });

  test('with proposers keeps the nodes that it has drawn for an action among all roles', () => {
    const { schedule } = upgradePlan({ ...first, proposers: ['n1'], schedule: [step(compact, 'all')] });
    expect(schedule).toEqual([step(compact)]);
  });
});

describe('observations', () => {
  const seen = { version: 1, notReady: null, alarms: [], unexpectedExits: [] };

  test.each([
    [first, 'state'],
    [{ ...first, readsBack: true }, 'each kind'],
    [inWords, undefined],
    [today, undefined],
  ])('under the plan %j have left untried: %s, whatever they claim', (plan, untried) => {
    expect(upgradeObservations({ ...seen, untried: 'state' }, plan).untried).toBe(untried);
  });

  test('get as fields what their sentences say, and null for what is not known', () => {
    const stored = {
      notReady: 'n2 was not ready within 30 s.',
      alarms: [],
      unexpectedExits: ['exited with status 3', 'was ended by SIGSEGV', 'is gone'].map((status) => ({ status })),
      leaders: [{ text: 'n1 in fast round 3' }],
      finalCheck: { attempts: 1 },
      activity: { nodes: [{ node: 'n1' }] },
      setUp: {},
    };
    const upgraded = upgradeObservations({ ...seen, ...stored }, first);
    expect(upgraded.unexpectedExits.map(({ exit }) => exit)).toEqual([{ code: 3 }, { signal: 'SIGSEGV' }, undefined]);
    expect(upgraded).toMatchObject({
      unreadyNode: 'n2',
      leaders: [{ node: 'n1' }],
      finalCheck: { test: null },
      activity: { nodes: [{ firstStartAgoMs: null }] },
      setUp: { overdue: [] },
    });
  });
});

describe('a history', () => {
  const shop = { next: () => ({ f: 'order' }), check: () => [] };
  /** Through both nodes, from the end of the fault for 30 s. */
  const failing = (f: string, failure: Partial<TimedCall>): readonly TimedCall[] =>
    Array.from({ length: 60 }, (_, at) => ({ at: 11 + at / 2, f, node: `n${(at % 2) + 1}`, type: 'fail', ...failure }));

  function outagesOf(workload: string, calls: readonly TimedCall[], plan: object): Outages {
    const outages = new Outages(equalNodes(nodes), workloadOf({ workload }, { shop }), {});
    for (const op of upgradeHistory(timedHistory(calls, [[5, 10]]), plan)) outages.take(op);
    return outages;
  }

  test.each<[string, readonly TimedCall[], string | null]>([
    ['the words of data', failing('cas', { error: 'the key has another value' }), 'may-fail'],
    ['usual words', [{ at: 2, f: 'cas', type: 'fail', error: 'E17' }, ...failing('cas', { error: 'E17' })], 'may-fail'],
    ['other words', failing('cas', { error: 'disk is full' }), null],
  ])('whose cas keeps failing with %s keeps its doubt', (_, calls, doubt) => {
    const { lost } = outagesOf('register', [{ at: 1, f: 'cas' }, ...calls], inWords).kinds;
    expect(lost.map((kind) => kind.doubt)).toEqual([doubt]);
  });

  test('in which one node refuses a custom operation in words only stays without a finding', () => {
    const calls = [
      ...nodes.map((node) => ({ at: 1, f: 'order', node })),
      ...failing('order', { type: 'info', error: 'ask n1' }).map(({ error, ...call }) =>
        call.node === 'n1' ? { ...call, type: 'ok' as const } : { ...call, error: error ?? '' },
      ),
    ];
    const system = { hasOwnWorkload: true };
    expect(outagesOf('shop', calls, { ...inWords, system }).kinds.lost).toEqual([]);
    expect(outagesOf('shop', calls, { ...today, system }).kinds.lost).toMatchObject([{ node: 'n2', doubt: null }]);
  });

  test('has followers where their words say so', () => {
    const calls = failing('read', { error: 'not the leader' });
    expect(outagesOf('register', calls, first).silentNodes.size).toBe(0);
    expect(outagesOf('register', calls, today).silentNodes.size).toBe(2);
  });

  test.each([
    [{ phase: 'audit', evidence: 'n1 is in state S and is not ready' }, true],
    [{ phase: 'audit', evidence: 'n1 is in state T and is not ready' }, undefined],
    [{ phase: 'audit', evidence: 'n1 is not ready', isUnready: false }, false],
    [{ phase: 'failed', error: 'n1 was not ready within 5 s' }, true],
    [{ phase: 'heal-all', error: 'a rule is left' }, undefined],
  ])('says of %j whether a node was only unready: %s', (value, isUnready) => {
    const op: Op = { index: 0, timeNs: 0, process: 'nemesis', type: 'info', f: 'pause', value };
    expect(upgradeHistory([op], first)).toEqual([{ ...op, value: { ...value, isUnready } }]);
  });
});

test('an alarm of the built-in node gets the time that its words have', () => {
  const alarms = ['the agreement oracle objects: x and y (at 1.25 s)', 'panic'].map((message) => ({ message }));
  const upgraded = upgradeObservations({ alarms, unexpectedExits: [] }, first);
  expect(upgraded.alarms.map(({ atMs }) => atMs)).toEqual([1250, undefined]);
});

test('the errors of a node for Maelstrom get the codes that their words have', () => {
  const ops = ['error 22: other value', 'malformed reply', 'timeout'].map((error) => ({ process: 0, error }) as Op);
  const codesWith = (source: string) => upgradeHistory(ops, { ...first, system: { source } }).map((op) => op.replyCode);
  expect(codesWith('maelstrom:./node.py')).toEqual(['22', 'malformed', undefined]);
  expect(codesWith('./store.yaml')).toEqual([undefined, undefined, undefined]);
});

test.each([
  ['pause', { kind: 'pause', nodes: ['n2'] }],
  ['partition', { kind: 'partition', grudge: { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] } }],
])('a %s of the test of recovery becomes an added fault', (by, fault) => {
  const core = { nodes: ['n1', 'n3'], reliedOn: ['n3'], without: ['n2'] };
  const values = [
    { phase: 'away', ...core, by, purpose: 'last' },
    { phase: 'back', without: ['n2'] },
    { phase: 'unrelied' },
  ];
  const stored = values.map(
    (value, index): Op => ({ index, timeNs: 10 * index, process: 'nemesis', type: 'info', f: 'rely', value }),
  );
  const ops = upgradeHistory(stored, { ...first, version: 2 });
  expect(addedFaults(ops)).toMatchObject([{ purpose: 'recovery', fault, injectedNs: 0, endNs: 10 }]);
  expect(ops.map(({ value }) => value)).toMatchObject([
    { stage: 'injected', absence: { ...core, use: 'last' } },
    { stage: 'healing' },
    { phase: 'unrelied' },
  ]);
});

test('the facts of a result get the start of each injection', () => {
  const stored = JSON.parse('{"windows": [{"startMs": 7}]}');
  expect(upgradeFacts(stored)).toMatchObject({
    declaredFaults: [],
    windows: [{ injectedMs: 7 }],
  });
});
