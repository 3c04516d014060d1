import { describe, expect, test } from 'vitest';
import { type Op, pairOps } from '#checker';
import type { Fault } from '#interfaces';
import { equalNodes, promisedTimes } from '#nemesis';
import { cardinalityFamily } from '#quorums';
import { failoverFacts } from './failover-facts.ts';
import { windowWaits } from './window-waits.ts';

type Line = Omit<Op, 'index'>;

const cluster = equalNodes(['n1', 'n2', 'n3']);
const majority = cardinalityFamily({ nodes: 3, phase1: 2, classic: 2, fast: null });
let processes = 0;

function killed(window: number, node: string, fromS: number, untilS: number, leader?: string): readonly Line[] {
  const fault: Fault = { kind: 'kill', nodes: [node] };
  const line = (seconds: number, value: object): Line => ({
    process: 'nemesis',
    type: 'info',
    f: 'kill',
    value: { window, fault, ...value },
    timeNs: seconds * 1e9,
  });
  return [
    line(fromS, { phase: 'inject', target: null, leader }),
    line(fromS, { phase: 'probe', when: 'injected', effective: true, evidence: '' }),
    line(untilS, { phase: 'healing' }),
    line(untilS, { phase: 'heal' }),
  ];
}

type How = Readonly<{ nodes?: readonly string[]; tookS?: number; isOld?: boolean; errorKind?: 'timeout' }>;

/** A write through each node at each time. `isOld`: by the one client that the node has had all along, and otherwise by a new one. */
function writes(type: Op['type'], seconds: readonly number[], how: How = {}): readonly Line[] {
  const { nodes = ['n1', 'n2'], tookS = 0, isOld = false, errorKind } = how;
  return seconds.flatMap((at) =>
    nodes.flatMap((node): readonly Line[] => {
      const op = { process: isOld ? nodes.indexOf(node) : 10 + processes++, f: 'write', value: 1, node };
      return [
        { ...op, type: 'invoke', timeNs: at * 1e9 },
        { ...op, type, timeNs: (at + tookS) * 1e9, ...(errorKind && { errorKind }) },
      ];
    }),
  );
}

function judged(lines: readonly (readonly Line[])[], failoverSeconds: number | null = 5) {
  const ops = [writes('ok', [1, 2, 3], { isOld: true }), ...lines]
    .flat()
    .toSorted((one, other) => one.timeNs - other.timeNs)
    .map((line, index) => ({ ...line, index }));
  const operations = pairOps(ops);
  const times = promisedTimes({ startSeconds: 60, failoverSeconds: failoverSeconds ?? undefined, recoverySeconds: 30 });
  const [served, failed] = [
    operations.filter(({ type }) => type === 'ok'),
    operations.filter(({ type }) => type !== 'ok'),
  ];
  const plan = { ...cluster, opTimeoutMs: 5000, schedule: { kind: 'windows' } } as const;
  const windows = windowWaits({ ops, operations, served, failed, quorums: majority, times, plan, isDense: false });
  return { plan, quorums: majority, time: times.failover, ops, windows, hasWrites: true };
}

describe('the gaps of a window', () => {
  /** n3 is down from second 100 to 160. Returns the seconds of each proved gap, and whether a write has ended it. */
  const gaps = (lines: readonly (readonly Line[])[], failoverSeconds?: null) =>
    judged([killed(1, 'n3', 100, 160), ...lines], failoverSeconds)
      .windows.flatMap(({ waits }) => waits)
      .map(({ forMs, hasEnded = false }) => [forMs / 1000, hasEnded]);

  test('an early write does not excuse the rest of a window', () => {
    expect(gaps([writes('ok', [101]), writes('fail', [103, 120])])).toEqual([[57, false]]);
  });

  test('a stated time holds as stated, however long the clients may wait', () => {
    expect(gaps([writes('fail', [100, 105.5]), writes('ok', [106])])).toEqual([[6, true]]);
  });

  test('a gap counts only if each node has failed a write that began after the promised time', () => {
    const first = [writes('fail', [100]), writes('ok', [130])];
    expect(gaps([...first, writes('info', [104], { tookS: 5, errorKind: 'timeout' })])).toEqual([]);
    expect(gaps([...first, writes('fail', [110], { nodes: ['n1'] })])).toEqual([]);
    expect(gaps([...first, writes('fail', [110])])).toEqual([[30, true]]);
  });

  test('a pause counts from its signal, and not from its slow probe', () => {
    const paused = killed(1, 'n3', 100, 160).map((line, at) => ({
      ...line,
      f: 'pause',
      value: { ...(line.value as object), fault: { kind: 'pause', nodes: ['n3'] } },
      ...(at === 1 && { timeNs: 102.5e9 }),
    }));
    const [window] = judged([paused, writes('fail', [100, 105.5]), writes('ok', [106])]).windows;
    expect(window?.waits.map(({ forMs }) => forMs)).toEqual([6000]);
  });

  test('the time begins with the first write that waits', () => {
    expect(gaps([writes('fail', [110, 112]), writes('ok', [114])])).toEqual([]);
  });

  test('a write that long has no answer has failed, even if it succeeds in the end', () => {
    expect(gaps([writes('fail', [100]), writes('ok', [106], { tookS: 3 })])).toEqual([[9, true]]);
    expect(gaps([writes('fail', [100]), writes('ok', [106], { tookS: 0.5 })])).toEqual([]);
  });

  test('the first failure of a client that may remember the old leader proves nothing', () => {
    const first = [writes('fail', [100]), writes('ok', [130])];
    expect(gaps([...first, writes('fail', [110], { isOld: true })])).toEqual([]);
    expect(gaps([...first, writes('fail', [110, 111], { isOld: true })])).toEqual([[30, true]]);
  });

  test('a node of the quorum first gets its time to recover from an earlier fault', () => {
    const slow = [writes('fail', [100, 110, 120]), writes('ok', [124])];
    expect(gaps([...slow, killed(0, 'n2', 86, 90)])).toEqual([]);
    expect(gaps([...slow, killed(0, 'n3', 86, 90)])).toEqual([[24, true]]);
    expect(gaps([writes('fail', [100, 130]), killed(0, 'n2', 86, 90)])).toEqual([[40, false]]);
  });

  test('a window that another fault overlaps is not judged', () => {
    expect(gaps([writes('fail', [100, 110]), killed(2, 'n1', 105, 108)])).toEqual([]);
  });

  test('without a stated time, the usual one applies', () => {
    expect(gaps([writes('fail', [100, 125]), writes('ok', [129])], null)).toEqual([]);
    expect(gaps([writes('fail', [100, 135]), writes('ok', [145])], null)).toEqual([[45, true]]);
  });
});

describe('a failover at stake', () => {
  /** The node is down for 6 s from second 100, 200 or 300, and the others take a write after 2 s. */
  const away = (node: string, leader?: string): readonly Line[] => {
    const at = cluster.nodes.indexOf(node);
    const [fromS, nodes] = [100 * (at + 1), cluster.nodes.filter((other) => other !== node)];
    return [...killed(at, node, fromS, fromS + 6, leader), ...writes('ok', [fromS], { nodes, tookS: 2 })];
  };

  test('one long absence of the leader is enough, and a short one is not', () => {
    expect(failoverFacts(judged([away('n1', 'n1')]))?.kill).toEqual({ atStake: 1, longestGapMs: 2000, why: null });
    expect(failoverFacts(judged([away('n1', 'n1')], 6))?.kill).toEqual({
      atStake: 0,
      longestGapMs: null,
      why: 'no such fault kept the leader away for more than 6 s; "run --failover kill" does',
    });
  });

  test('without a known leader, each node has to be away', () => {
    expect(failoverFacts(judged([away('n1'), away('n2')]))?.kill.why).toMatch(
      /^no such fault kept n3, which may lead, away/,
    );
    expect(failoverFacts(judged([away('n1'), away('n2'), away('n3')]))?.kill.atStake).toBe(1);
  });

  test('a good absence does not make up for a slow one that an earlier fault excuses', () => {
    const slow = [killed(1, 'n3', 110, 122, 'n3'), writes('fail', [110, 116]), writes('ok', [120])];
    expect(failoverFacts(judged([away('n1', 'n1'), ...slow]))?.kill).toMatchObject({
      atStake: 0,
      why: expect.stringMatching(/^writes stopped for 10.0 s in window 2.*--failover kill/),
    });
  });

  test('a kill does not show a failover after a silence', () => {
    expect(failoverFacts(judged([away('n1', 'n1')]))?.silence.why).toMatch(/"run --failover partition" does$/);
  });

  test('a gap that is a little too long, and not proved, has not kept the promise', () => {
    const slow = [killed(0, 'n3', 100, 110, 'n3'), writes('ok', [100], { tookS: 5.5 })];
    expect(failoverFacts(judged(slow))?.kill.why).toMatch(/^writes stopped for 5.5 s/);
  });

  test('the writes of the absent node show no failover', () => {
    const own = [killed(0, 'n3', 100, 110, 'n3'), writes('ok', [101, 105, 109], { nodes: ['n3'] })];
    expect(failoverFacts(judged(own))?.kill.why).toMatch(/^the clients still wrote through the node/);
  });

  test('a system that needs all its nodes promises none', () => {
    const quorums = cardinalityFamily({ nodes: 3, phase1: 3, classic: 1, fast: null });
    expect(failoverFacts({ ...judged([]), quorums })).toBeNull();
  });
});
