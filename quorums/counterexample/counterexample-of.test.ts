import { describe, expect, test } from 'vitest';
import { checkSetting } from '../requirement.ts';
import { nodeNames, nodeSetOf } from '../systems/nodes.ts';
import { quorumFamily } from '../systems/quorum-family.ts';
import { type QuorumSystem } from '../systems/system.ts';
import type { Counterexample } from './counterexample.ts';
import { counterexampleOf } from './counterexample-of.ts';

function cardinality(nodes: number, phase1: number, classic: number, fast: number | null): QuorumSystem {
  return { kind: 'cardinality', nodes, phase1, classic, fast };
}

function sizesUpTo(nodesMax: number): readonly (readonly [number, number, number, number])[] {
  const upTo = (end: number): readonly number[] => Array.from({ length: end }, (_, index) => index + 1);
  return upTo(nodesMax).flatMap((n) =>
    upTo(n).flatMap((l) => upTo(n).flatMap((r) => upTo(n).map((f) => [n, l, r, f] as const))),
  );
}

function settings(...list: readonly [number, number, number, number][]): typeof list {
  return list;
}

function unsafeUpTo(nodesMax: number): readonly QuorumSystem[] {
  return sizesUpTo(nodesMax)
    .filter(([nodes, phase1, classic, fast]) => !checkSetting({ nodes, phase1, classic, fast }).isSafe)
    .map((sizes) => cardinality(...sizes));
}

function made(system: QuorumSystem, onBrokenPick: 'stop' | 'choose'): Counterexample {
  const counterexample = counterexampleOf(system, onBrokenPick);
  if (counterexample === null) throw new Error('there is no counterexample');
  return counterexample;
}

describe('a counterexample', () => {
  test('exists for every unsafe setting up to seven nodes, and for no safe one', () => {
    let unsafe = 0;
    let safe = 0;
    for (const [nodes, phase1, classic, fast] of sizesUpTo(7)) {
      const { isSafe } = checkSetting({ nodes, phase1, classic, fast });
      const counterexample = counterexampleOf(cardinality(nodes, phase1, classic, fast), 'choose');
      expect(counterexample === null).toBe(isSafe);
      if (isSafe) safe += 1;
      else unsafe += 1;
    }
    expect([unsafe, safe]).toEqual([594, 190]);
  });

  test('gets two values chosen by real quorums with any coordinator, except for 46 settings that end in an alarm', () => {
    const alarms: string[] = [];
    for (const system of unsafeUpTo(7)) {
      const family = quorumFamily(system);
      for (const onBrokenPick of ['choose', 'stop'] as const) {
        const { chosen, alarm, nodes } = made(system, onBrokenPick);
        for (const { roundKind, quorum } of chosen) {
          const set = nodeSetOf(quorum, nodes);
          expect(roundKind === 'fast' ? family.isFast(set) : family.isClassic(set)).toBe(true);
        }
        if (alarm !== null) {
          expect(onBrokenPick).toBe('stop');
          alarms.push(JSON.stringify(system));
        } else {
          expect(chosen.map(({ contender }) => contender).toSorted()).toEqual(['x', 'y']);
        }
      }
    }
    expect(alarms).toHaveLength(46);
  });

  test('ends in an alarm when a stopping coordinator cannot be bypassed', () => {
    for (const sizes of settings([5, 4, 4, 3], [10, 8, 3, 6], [6, 4, 3, 4])) {
      expect(made(cardinality(...sizes), 'stop').alarm).not.toBeNull();
      expect(made(cardinality(...sizes), 'choose').alarm).toBeNull();
    }
    for (const sizes of settings([4, 2, 2, 4], [5, 2, 4, 3], [5, 5, 1, 2])) {
      expect(made(cardinality(...sizes), 'stop').alarm).toBeNull();
    }
  });

  test('for ten nodes is the example of protocol.md 6', () => {
    const { steps, chosen } = made(cardinality(10, 8, 3, 6), 'choose');
    expect(steps.filter((step) => step.kind === 'round')[1]).toMatchObject({
      coordinator: 'n8',
      quorum: ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8'],
    });
    expect(chosen[0]).toMatchObject({ contender: 'x', quorum: ['n1', 'n2', 'n3', 'n4', 'n9', 'n10'] });
  });

  test('has the second round promised by exactly one phase-1 quorum', () => {
    for (const system of unsafeUpTo(6)) {
      const { steps, nodes } = made(system, 'choose');
      const family = quorumFamily(system);
      for (const step of steps) {
        if (step.kind !== 'round' || step.round !== 2) continue;
        expect(step.informed).toEqual([]);
        expect(family.isPhase1(nodeSetOf(step.quorum, nodes))).toBe(true);
        expect(family.isPhase1(nodeSetOf(step.quorum.slice(1), nodes))).toBe(false);
      }
    }
  });

  test('is found for weights, listed sets and zones', () => {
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
    const { because, chosen } = made(explicit, 'choose');
    expect(because).toBe(
      'the phase-1 quorum {a, b, c} and the fast quorums {a, b, d} and {c, d, e} have no member in common',
    );
    expect(chosen.map(({ quorum }) => quorum)).toEqual([
      ['c', 'd', 'e'],
      ['c', 'd'],
    ]);
    const weighted: QuorumSystem = {
      kind: 'weighted',
      nodes: ['a', 'b', 'c'],
      weights: [1, 1, 2],
      phase1: 2,
      classic: 2,
      fast: null,
    };
    expect(nodeNames(weighted)).toEqual(made(weighted, 'stop').nodes);
    expect(made(weighted, 'stop').chosen.map(({ quorum }) => quorum)).toHaveLength(2);
  });
});
