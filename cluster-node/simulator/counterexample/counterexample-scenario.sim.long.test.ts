import { describe, expect, test } from 'vitest';
import { type Counterexample, checkSetting, counterexampleOf, nearestSafeSystem, type QuorumSystem } from '#quorums';
import type { SimScenario } from '../scenario/index.ts';
import {
  breakInSimulator,
  counterexampleFingerprint,
  counterexampleScenario,
  matchFingerprint,
  simulatedFingerprint,
} from './index.ts';

function unsafeSystems(nodesMax: number): readonly QuorumSystem[] {
  const upTo = (end: number): readonly number[] => Array.from({ length: end }, (_, index) => index + 1);
  return upTo(nodesMax)
    .flatMap((nodes) =>
      upTo(nodes).flatMap((phase1) =>
        upTo(nodes).flatMap((classic) => upTo(nodes).map((fast) => ({ nodes, phase1, classic, fast }))),
      ),
    )
    .filter((setting) => !checkSetting(setting).isSafe)
    .map((setting) => ({ kind: 'cardinality', ...setting }));
}

const explicit: QuorumSystem = {
  kind: 'explicit',
  nodes: ['a', 'b', 'c', 'd', 'e'],
  phase1: [['a', 'b', 'c']],
  classic: [['c', 'd']],
  fast: [
    ['a', 'b', 'd'],
    ['c', 'd', 'e'],
  ],
};
const weighted: QuorumSystem = {
  kind: 'weighted',
  nodes: ['a', 'b', 'c'],
  weights: [2, 1, 1],
  phase1: 2,
  classic: 2,
  fast: 3,
};

const many = Array.from({ length: 31 }, (_, node) => `n${node + 1}`);
const zones = [0, 10, 20].map((first) => ({ name: `z${first}`, nodes: many.slice(first, first + 10) }));
const inTwo = (members: number) => ({ zones: 2, members: [members, members, members] });
const weights = many.map((_, node) => 1_000_000 + node ** 4);
const large: readonly QuorumSystem[] = [
  { kind: 'cardinality', nodes: 16, phase1: 8, classic: 8, fast: null },
  { kind: 'cardinality', nodes: 31, phase1: 15, classic: 15, fast: null },
  { kind: 'cardinality', nodes: 31, phase1: 16, classic: 16, fast: 23 },
  { kind: 'weighted', nodes: many, weights, phase1: 15_000_000, classic: 15_000_000, fast: null },
  { kind: 'weighted', nodes: many, weights, phase1: 19_000_000, classic: 19_000_000, fast: 24_000_000 },
  { kind: 'zones', zones, phase1: inTwo(5), classic: inTwo(5), fast: null },
  { kind: 'zones', zones, phase1: inTwo(6), classic: inTwo(6), fast: inTwo(9) },
  { kind: 'grid', rows: 5, columns: 6, fastColumns: 3 },
];

function made(system: QuorumSystem, onBrokenPick: 'stop' | 'choose'): Counterexample {
  const counterexample = counterexampleOf(system, onBrokenPick);
  if (counterexample === null) throw new Error('there is a counterexample');
  return counterexample;
}

function isShown(counterexample: Counterexample, on: SimScenario): boolean {
  const { evidence } = breakInSimulator(on);
  return matchFingerprint(counterexampleFingerprint(counterexample), on.system, evidence).matches;
}

describe.each(['choose', 'stop'] as const)('the scenario of a counterexample, with coordinators that %s', (kind) => {
  const all = [...unsafeSystems(5), explicit, weighted].map((system) => made(system, kind));

  test('shows the predicted violation, with the predicted votes', () => {
    expect(all).toHaveLength(165);
    for (const counterexample of all) {
      const scenario = counterexampleScenario(counterexample);
      expect(isShown(counterexample, scenario), counterexample.because).toBe(true);
      expect(simulatedFingerprint(scenario)).toMatchObject({
        instance: 1,
        alarm: counterexample.alarm === null ? null : { coordinator: counterexample.alarm.coordinator },
        chosen: counterexample.chosen.map(({ contender }) => ({ contender })),
      });
    }
  });

  test.each(large)('shows it for a cluster whose quorums are too many to list: %#', (system) => {
    const counterexample = made(system, kind);
    expect(isShown(counterexample, counterexampleScenario(counterexample))).toBe(true);
  });

  test('shows no violation on the nearest safe quorums', () => {
    for (const counterexample of all) {
      const system = nearestSafeSystem(counterexample.system);
      const scenario: SimScenario = { ...counterexampleScenario(counterexample), system };
      expect(breakInSimulator(scenario).outcome.violation?.judge ?? 'stall').toBe('stall');
      expect(simulatedFingerprint(scenario)).toBeNull();
    }
  });
});
