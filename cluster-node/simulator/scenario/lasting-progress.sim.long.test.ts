import { expect, test } from 'vitest';
import { drawScenario } from './draw-scenario.ts';
import { runScenario } from './run-scenario.ts';
import type { SimOperation, SimScenario } from './sim-scenario.ts';

/** Rare states after which a cluster must still make progress. Everything takes a millisecond. */
function steady(nodes: number, phase1: number, classic: number, given: Partial<SimScenario>): SimScenario {
  const system = { kind: 'cardinality', nodes, phase1, classic, fast: null } as const;
  return {
    ...drawScenario(1, { faults: 'none', reads: 'log', system }),
    protocol: {},
    network: { delayMinMs: 1, delayMaxMs: 1, straggling: 0, lost: 0, duplicated: 0 },
    disk: { syncMinMs: 1, syncMaxMs: 1 },
    settleMs: 30_000,
    ...given,
  };
}

function write(atMs: number, node: string, value: number): SimOperation {
  return { atMs, client: value, node, f: 'write', key: 'x', value };
}

function expectProgress(scenario: SimScenario): void {
  const { violation, operations } = runScenario(scenario);
  expect(violation).toBeNull();
  expect(operations.ok).toBe(scenario.operations.length);
}

test('the cluster makes progress after losing the only node that knew of new quorums', () => {
  const quorums = { system: 'cardinality', nodes: 4, phase1: 2, classic: 3, fast: null };
  const others = ['n2', 'n3', 'n4'];
  expectProgress(
    steady(4, 3, 2, {
      operations: [write(1_500, 'n1', 1), write(4_000, 'n2', 2), write(4_000, 'n3', 3)],
      faults: [
        { atMs: 2_000, kind: 'quorums', node: 'n1', quorums },
        { atMs: 2_030, kind: 'crash', nodes: ['n1'], forMs: 1 },
      ],
      messages: [
        ...others.map((from) => ({
          match: { from, kind: 'phase1a', untilMs: 2_000 },
          action: { kind: 'drop' } as const,
        })),
        { match: { from: 'n1', kind: 'chosen', fromMs: 2_000 }, action: { kind: 'drop' } },
      ],
      healAtMs: 3_000,
      lostForGood: ['n1'],
    }),
  );
});

test('the cluster makes progress through 300 quorum changes', () => {
  const sizes = [
    { phase1: 3, classic: 1 },
    { phase1: 2, classic: 2 },
  ];
  const faults = Array.from({ length: 300 }, (_, place) => ({
    atMs: 1_000 + place * 100,
    kind: 'quorums' as const,
    node: '@leader',
    quorums: { system: 'cardinality', nodes: 3, fast: null, ...sizes[place % 2] },
  }));
  const healAtMs = 32_000;
  expectProgress(steady(3, 2, 2, { operations: [write(31_500, 'n2', 1)], faults, healAtMs }));
});

test('a node makes progress when pending reads exceed its limit and it needs an index itself', () => {
  const reads = Array.from(
    { length: 10_000 },
    (_, place): SimOperation => ({ atMs: 2_010, client: 10 + place, node: 'n3', f: 'read', key: 'x', value: null }),
  );
  const scenario = steady(3, 2, 2, {
    reads: 'index',
    operations: [write(1_500, 'n1', 1), write(2_005, 'n1', 2), ...reads, write(4_000, 'n3', 3)],
    faults: [],
    messages: [{ match: { kind: 'chosen', to: 'n3', fromMs: 2_000, untilMs: 3_000 }, action: { kind: 'drop' } }],
    healAtMs: 3_000,
  });
  expectProgress(scenario);
});
