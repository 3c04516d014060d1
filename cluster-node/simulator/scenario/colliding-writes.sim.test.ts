import { expect, test } from 'vitest';
import { systemJson } from '#quorums';
import type { SimObserver } from '../cluster/sim-event.ts';
import { drawScenario } from './draw-scenario.ts';
import { runScenario } from './run-scenario.ts';
import type { SimOperation, SimScenario } from './sim-scenario.ts';

const linkMs = 5;
const syncMs = 0.3;

/** The longest time from a request to its answer. */
function slowestMs(scenario: SimScenario): number {
  const askedAtMs = new Map<string, number>();
  let slowest = 0;
  const observer: SimObserver = {
    observe: (event, { nowMs }) => {
      if (event.kind === 'asked') askedAtMs.set(event.value, nowMs);
      else if (event.kind === 'answered')
        slowest = Math.max(slowest, nowMs - (askedAtMs.get(event.value) ?? Number.NEGATIVE_INFINITY));
    },
  };
  const { violation, operations } = runScenario(scenario, { observer });
  expect(violation).toBeNull();
  expect(operations.ok).toBe(scenario.operations.length);
  return slowest;
}

function calm(given: Partial<SimScenario>): SimScenario {
  const system = { kind: 'cardinality', nodes: 10, phase1: 8, classic: 3, fast: 7 } as const;
  return {
    ...drawScenario(1, { faults: 'none', reads: 'log', system }),
    protocol: { firstLeader: 'first-node' },
    network: { delayMinMs: linkMs, delayMaxMs: linkMs, straggling: 0, lost: 0, duplicated: 0 },
    disk: { syncMinMs: syncMs, syncMaxMs: syncMs },
    ...given,
  };
}

type Collisions = Readonly<{ down: readonly string[]; delayMinMs: number; apartMs: number; seed?: number }>;

/** 100 pairs of writes. They begin right after the crash, before the leader can have noticed it. */
function collisions({ down, delayMinMs, apartMs, seed = 1 }: Collisions): SimScenario {
  const homes = Array.from({ length: 10 }, (_, index) => `n${index + 1}`).filter((node) => !down.includes(node));
  const pairs = Array.from({ length: 100 }, (_, pair): readonly SimOperation[] =>
    [0, 1].map((which) => ({
      atMs: 2_000 + 24 * pair + apartMs * which,
      client: 2 * pair + which,
      node: homes[(pair + which * (1 + (pair % 6))) % homes.length] ?? 'n1',
      f: 'write',
      key: 'k',
      value: 2 * pair + which,
    })),
  );
  return calm({
    seed,
    network: { delayMinMs, delayMaxMs: linkMs, straggling: 0, lost: 0, duplicated: 0 },
    operations: pairs.flat(),
    faults: [{ atMs: 1_999, kind: 'crash', nodes: down, forMs: 1e6 }],
    healAtMs: 7_000,
    lostForGood: down,
  });
}

const lastThree = ['n8', 'n9', 'n10'];

test('with three of ten nodes down and equal delays, colliding writes take two round trips and their syncs', () => {
  const scenario = collisions({ down: lastThree, delayMinMs: linkMs, apartMs: 0 });
  expect(slowestMs(scenario)).toBeLessThan(4 * linkMs + 4 * syncMs);
});

test.each([
  { down: ['n2', 'n5', 'n7'], delayMinMs: 4, apartMs: 0 },
  { down: ['n3', 'n4', 'n9'], delayMinMs: 1, apartMs: 0 },
  { down: ['n2', 'n6', 'n10'], delayMinMs: 1, apartMs: 2 },
])(
  'with three of ten nodes down, no colliding write waits longer than three round trips and their syncs: %o',
  (given) => {
    for (let seed = 1; seed <= 5; seed += 1)
      expect(slowestMs(collisions({ ...given, seed })), `seed ${seed}`).toBeLessThan(6 * linkMs + 4 * syncMs);
  },
);

test('a change of quorums right after three of ten nodes crashed does not end the round that still works', () => {
  const scenario = collisions({ down: lastThree, delayMinMs: linkMs, apartMs: 0 });
  const quorums = systemJson({ kind: 'cardinality', nodes: 10, phase1: 6, classic: 5, fast: 8 });
  const faults = [...scenario.faults, { atMs: 2_000, kind: 'quorums', node: 'n1', quorums } as const];
  const operations = [{ atMs: 2_500, client: 0, node: 'n2', f: 'write', key: 'k', value: 1 } as const];
  expect(runScenario({ ...scenario, faults, operations })).toMatchObject({ violation: null, operations: { ok: 1 } });
});

test('with broadcast votes, a write takes two message delays despite another writer and a distant leader', () => {
  const farMs = 50;
  const toAndFrom = (node: string): SimScenario['messages'] =>
    [{ from: node }, { to: node }].map((match) => ({ match, action: { kind: 'delay', byMs: farMs - linkMs } }));
  const operations = [0, 1].map(
    (which): SimOperation => ({
      atMs: 1_000 + (linkMs + 1) * which,
      client: which,
      node: which === 0 ? 'n2' : 'n3',
      f: 'write',
      key: 'k',
      value: which,
    }),
  );
  const system = { kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: 4 } as const;
  const scenario = calm({ system, operations, messages: toAndFrom('n1'), healAtMs: 3_000 });
  const twoDelaysMs = 2 * linkMs + syncMs;
  expect(slowestMs(scenario)).toBeGreaterThan(farMs);
  const everybody = { ...scenario, protocol: { ...scenario.protocol, votes: 'everybody' } as const };
  expect(slowestMs(everybody)).toBeLessThan(1.2 * twoDelaysMs);
});
