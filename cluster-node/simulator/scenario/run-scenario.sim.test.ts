import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { paxosRules, type Rules } from '#cluster-node';
import { setInvariants } from '#foundation';
import type { SimObserver } from '../cluster/sim-event.ts';
import { drawScenario } from './draw-scenario.ts';
import { runScenario } from './run-scenario.ts';
import { leaderTarget, type SimFault, type SimOperation, type SimScenario } from './sim-scenario.ts';

const five = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** Writes from separate clients, evenly spaced between two times and sent round-robin to these nodes. */
function writes(count: number, fromMs: number, untilMs: number, nodes: readonly string[]): readonly SimOperation[] {
  return Array.from({ length: count }, (_, index) => ({
    atMs: fromMs + ((untilMs - fromMs) * index) / count,
    client: index,
    node: nodes[index % nodes.length] ?? 'n1',
    f: 'write',
    key: 'k',
    value: index,
  }));
}

/** Five nodes with quorums 3/3/4, without message loss, and with only the given faults. */
function calm(given: Partial<SimScenario>): SimScenario {
  return {
    ...drawScenario(1, {
      faults: 'none',
      reads: 'log',
      system: { kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: 4 },
    }),
    operations: writes(40, 700, 1_900, five),
    healAtMs: 2_000,
    ...given,
  };
}

function answeredAfter(lostForGood: readonly string[], given: Partial<SimScenario> = {}): number {
  const living = five.filter((node) => !lostForGood.includes(node));
  const operations = writes(30, 4_500, 6_000, living);
  const { violation, operations: counts } = runScenario(calm({ lostForGood, operations, ...given }));
  expect(violation).toBeNull();
  return counts.ok;
}

/** The nodes that do not lead after healing. */
function followersIn(scenario: SimScenario): readonly string[] {
  const look = { atMs: scenario.healAtMs - 1, kind: 'slow-links', node: leaderTarget, extraMs: 0, forMs: 1 } as const;
  const { leaders } = runScenario({ ...scenario, faults: [look] });
  return five.filter((node) => node !== leaders[0]?.leader);
}

describe('after nodes are permanently lost', () => {
  test('the fast path works if at most N−F are lost', () => {
    expect(answeredAfter(['n2'])).toBe(30);
  });

  test('the classic path works if at most N−R are lost, and a leader can still be elected', () => {
    expect(answeredAfter(['n1', 'n2'])).toBe(30);
    expect(answeredAfter(['n4', 'n5'])).toBe(30);
  });

  test('a leader that reaches a classic quorum keeps leading, although no other could be elected', () => {
    const system = { kind: 'cardinality', nodes: 5, phase1: 4, classic: 2, fast: null } as const;
    const others = followersIn(calm({ system }));
    expect(answeredAfter(others.slice(0, 3), { system })).toBe(30);
  });

  test('nothing is decided if the remaining nodes are not a phase-2 quorum', () => {
    expect(answeredAfter(['n1', 'n2', 'n3'], { settleMs: 10_000 })).toBe(0);
  });
});

describe('the progress checks detect', () => {
  beforeAll(() => setInvariants(false));
  afterAll(() => setInvariants(true));

  test('a later request that is decided by the remaining nodes after the quorum was lost', () => {
    let areLost = false;
    const anybody: Rules = {
      ...paxosRules,
      quorums: (configured) => ({ ...configured, isClassic: (set) => areLost || configured.isClassic(set) }),
    };
    const system = { kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: null } as const;
    const lostForGood = followersIn(calm({ system })).slice(0, 3);
    const living = five.filter((node) => !lostForGood.includes(node));
    const scenario = calm({ system, lostForGood, operations: writes(10, 4_500, 6_000, living) });
    const observer: SimObserver = {
      observe: ({ kind }) => {
        if (kind === 'crashed') areLost = true;
      },
    };
    expect(runScenario(scenario, { rules: anybody, observer }).violation).toMatchObject({
      judge: 'progress-without-quorum',
    });
  });

  test('a stall while a quorum is alive, caused by nodes that never promise', () => {
    const silent: Rules = { ...paxosRules, mayPromise: () => false };
    const { violation } = runScenario(calm({ settleMs: 3_000 }), { rules: silent });
    expect(violation).toMatchObject({ judge: 'stall', fingerprint: 'stall' });
    expect(violation?.message).toContain('n1 {"round":"no round","leads":false');
  });
});

test('operations scheduled after the end do not run, and do not count as a stall', () => {
  const given = { operations: writes(2, 8_000, 9_000, five), settleMs: 7_000 };
  const retried = given.operations.map((one) => ({ ...one, retry: { afterMs: 100, node: 'n2' } }));
  expect(runScenario(calm(given))).toMatchObject({ violation: null, operations: { ok: 2, info: 0, fail: 0 } });
  const isOver = { violation: null, operations: { ok: 1, info: 0, fail: 0 } };
  expect(runScenario(calm({ ...given, settleMs: 6_400 }))).toMatchObject(isOver);
  expect(runScenario(calm({ ...given, operations: retried, settleMs: 6_050 }))).toMatchObject(isOver);
});

describe('a disk', () => {
  test('whose sync fails stops its node, which restarts and catches up', () => {
    const faults: readonly SimFault[] = [{ atMs: 1_000, kind: 'failed-sync', node: 'n3', forMs: 300 }];
    const { violation, coverage } = runScenario(calm({ faults }));
    expect(violation).toBeNull();
    expect(coverage).toMatchObject({ 'failed sync': 1, crash: 1 });
  });

  test('with a corrupted record is detected, and its node stays down', () => {
    const { violation, coverage } = runScenario(calm({ faults: [{ atMs: 1_500, kind: 'corrupt', node: 'n3' }] }));
    expect(violation).toBeNull();
    expect(coverage['corrupted journal noticed']).toBeGreaterThan(0);
  });

  test.each([
    [0, 'crash inside persist', 'torn tail cut', false],
    [0.5, 'crash inside persist', 'torn tail cut', true],
    [1, 'crash between persist and send', 'torn tail cut', false],
  ] as const)('keeps %d of the write in progress when its node crashes: %s', (keeps, situation, torn, isTorn) => {
    const faults: readonly SimFault[] = [
      { atMs: 1_000, kind: 'crash', nodes: ['n3'], forMs: 100, during: 'append', keeps },
    ];
    const { violation, coverage } = runScenario(calm({ faults }));
    expect(violation).toBeNull();
    expect(coverage[situation]).toBe(1);
    expect((coverage[torn] ?? 0) > 0).toBe(isTorn);
  });
});

describe('a fault can target the current leader', () => {
  const faults: readonly SimFault[] = [{ atMs: 1_200, kind: 'crash', nodes: [leaderTarget], forMs: 400 }];

  test('and naming that node gives the same run', () => {
    const outcome = runScenario(calm({ faults }));
    const [{ leader } = { leader: '' }] = outcome.leaders;
    const named = runScenario(calm({ faults: [{ atMs: 1_200, kind: 'crash', nodes: [leader], forMs: 400 }] }));
    expect(five).toContain(leader);
    expect(outcome.coverage['leader change']).toBeGreaterThan(0);
    expect(named.hash).toBe(outcome.hash);
  });
});

describe('a random decision', () => {
  test('about one message does not depend on other messages', () => {
    const network = { delayMinMs: 0.1, delayMaxMs: 5, straggling: 0, lost: 0.2, duplicated: 0 };
    const scenario = calm({ network, operations: [] });
    const lostOf = (one: SimScenario): readonly string[] => {
      const lost: string[] = [];
      const count = new Map<string, number>();
      runScenario(one, {
        until: 400,
        observer: {
          observe: (event) => {
            if (event.kind !== 'sent' && event.kind !== 'missed') return;
            const link = `${event.message.kind} ${event.from}>${event.to}`;
            if (event.kind === 'sent') count.set(link, (count.get(link) ?? 0) + 1);
            else lost.push(`${link} ${count.get(link)}`);
          },
        },
      });
      return lost.filter((message) => message.startsWith('phase1a '));
    };
    const held = { match: { kind: 'heartbeat' }, action: { kind: 'drop' } } as const;
    const before = lostOf(scenario);
    const after = lostOf({ ...scenario, messages: [held] });
    expect(before.length).toBeGreaterThan(0);
    expect(after.slice(0, before.length)).toEqual(before);
  });
});
