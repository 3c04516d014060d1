import { describe, expect, test } from 'vitest';
import { paxosRules } from '#cluster-node';
import type { SimObserver } from '../cluster/sim-event.ts';
import { drawScenario } from './draw-scenario.ts';
import { runScenario } from './run-scenario.ts';
import type { SimFault, SimScenario } from './sim-scenario.ts';

const down = ['n8', 'n9', 'n10'];
const trouble = { atMs: 2_000, forMs: 2_000 } as const;
const forGood = 1e6;

/** Quorums 10/8/3/7. n1 leads, three other nodes are down from 1 s on for `downForMs`, and two writes collide at 6 s. */
function threeDown(faults: readonly SimFault[], downForMs = forGood): SimScenario {
  const system = { kind: 'cardinality', nodes: 10, phase1: 8, classic: 3, fast: 7 } as const;
  return {
    ...drawScenario(1, { faults: 'none', reads: 'log', system }),
    protocol: { firstLeader: 'first-node' },
    network: { delayMinMs: 4, delayMaxMs: 5, straggling: 0, lost: 0, duplicated: 0 },
    disk: { syncMinMs: 0.3, syncMaxMs: 0.3 },
    operations: ['n3', 'n4'].map((node, client) => ({
      atMs: 6_000,
      client,
      node,
      f: 'write',
      key: 'k',
      value: client,
    })),
    faults: [{ atMs: 1_000, kind: 'crash', nodes: down, forMs: downForMs }, ...faults],
    healAtMs: 8_000,
    lostForGood: [],
  };
}

/** Whether the colliding writes, which need a leader, are answered within a second. */
function isWritten(faults: readonly SimFault[], downForMs = forGood): boolean {
  let answers = 0;
  const observer: SimObserver = {
    observe: (event, { nowMs }) => {
      if (event.kind === 'answered' && nowMs < 7_000) answers += 1;
    },
  };
  expect(runScenario(threeDown(faults, downForMs), { observer }).violation).toBeNull();
  return answers === 2;
}

test.each<[string, SimFault]>([
  ['the leader is paused', { ...trouble, kind: 'pause', node: 'n1' }],
  ['a fourth node is paused', { ...trouble, kind: 'pause', node: 'n2' }],
  ['a fourth node restarts', { ...trouble, kind: 'crash', nodes: ['n2'] }],
  ['the leader is isolated', { ...trouble, kind: 'isolate', node: 'n1', direction: 'both' }],
  [
    'two followers do not hear the leader',
    { ...trouble, kind: 'cut', links: ['n2', 'n3'].map((to) => ({ from: 'n1', to })) },
  ],
])('seven of ten nodes continue after %s for a while', (_case, fault) => {
  expect(isWritten([fault])).toBe(true);
});

test('seven of ten nodes continue after two more have crashed and restarted one by one', () => {
  const crash = (node: string, forMs: number): SimFault => ({ atMs: 2_000, kind: 'crash', nodes: [node], forMs });
  expect(isWritten([crash('n2', 1_000), crash('n5', 3_000)])).toBe(true);
});

test('a leader that is cut off does not collect the repeated requests for a read index', () => {
  const scenario = threeDown([{ atMs: 2_000, kind: 'isolate', node: 'n1', direction: 'both', forMs: 5_000 }]);
  const operations = [{ atMs: 3_000, client: 0, node: 'n1', f: 'read', key: 'k', value: null } as const];
  let indexes = 0;
  const observer: SimObserver = {
    observe: (event) => {
      if (event.kind === 'stepped')
        indexes += event.effects.filter(
          (effect) => effect.kind === 'send' && effect.message.kind === 'read-index',
        ).length;
    },
  };
  expect(runScenario({ ...scenario, reads: 'index', operations }, { observer }).violation).toBeNull();
  expect(indexes).toBeGreaterThan(0);
  expect(indexes).toBeLessThan(10);
});

test('a leader that has crashed is replaced only when enough nodes are back', () => {
  const crash = { atMs: 2_000, kind: 'crash', nodes: ['n1'], forMs: forGood } as const;
  expect([isWritten([crash]), isWritten([crash], 3_000)]).toEqual([false, true]);
});

test('a follower replaces the leader if it is the only node that reaches a phase-1 quorum', () => {
  const others = ['n1', 'n2', 'n4', 'n5', 'n6', 'n7'];
  const links = down.flatMap((from) => [...others, ...down].filter((to) => to !== from).map((to) => ({ from, to })));
  const faults: readonly SimFault[] = [
    { atMs: 1_000, kind: 'cut', links, forMs: forGood },
    { atMs: 2_000, kind: 'crash', nodes: ['n1'], forMs: forGood },
  ];
  expect(isWritten(faults, 100)).toBe(true);
});

test('a leader that receives nothing any more does not keep the others from replacing it', () => {
  const deaf = { atMs: 2_000, kind: 'isolate', node: 'n1', direction: 'in', forMs: forGood } as const;
  expect(isWritten([deaf], 3_000)).toBe(true);
});

describe('a broken node is convicted', () => {
  const paused: SimFault = { ...trouble, kind: 'pause', node: 'n1' };
  const messageOf = (scenario: SimScenario, rules = paxosRules) => runScenario(scenario, { rules }).violation?.message;

  test('if its leader does not say that it is irreplaceable', () => {
    const rules = { ...paxosRules, isIrreplaceable: () => false };
    expect(messageOf(threeDown([paused]), rules)).toContain('does not say that it is irreplaceable');
  });

  test('if an irreplaceable leader and its followers decide nothing', () => {
    const scenario = { ...threeDown([]), lostForGood: down, settleMs: 1_000 };
    const lostVotes = [{ match: { kind: 'phase2b' }, action: { kind: 'drop' } } as const];
    expect(messageOf(scenario)).toBeUndefined();
    expect(messageOf({ ...scenario, messages: lostVotes })).toContain('still not answered');
  });
});
