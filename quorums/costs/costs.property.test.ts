import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fullNodeSet, type NodeSet, nodeSetSize } from '../node-set.ts';
import { examineQuorums } from '../safety/examine-quorums.ts';
import { minimalQuorum, quorumTest } from '../safety/quorum-side.ts';
import { usesFastRounds } from '../systems/fast-rounds.ts';
import { nodeNames } from '../systems/nodes.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { randomSystem } from '../testing/random-systems.ts';
import { availability, availabilityOfWrites } from './availability.ts';
import { collisionProbability } from './collision-probability.ts';
import { crashTolerance } from './crash-tolerance.ts';
import { messageCosts } from './message-costs.ts';
import { safeSettings } from './pareto-settings.ts';
import { pathTest, type QuorumPath } from './quorum-paths.ts';
import { quorumsBySize } from './quorums-by-size.ts';
import { type WriteCase, writesSurvive, writesTest } from './writes-survive.ts';

const paths: readonly QuorumPath[] = ['fast', 'classic', 'leaderChange', 'collisionRecovery'];

test('crash tolerance and the blocking set match brute force', () => {
  fc.assert(
    fc.property(randomSystem, (system) => {
      const tolerance = crashTolerance(system);
      for (const path of paths) {
        const isLive = liveSets(system, path);
        const blocking = isLive === null ? [] : setsOf(system).filter((crashed) => !isLive(others(system, crashed)));
        const found = tolerance[path];
        expect(found === null).toBe(isLive === null || !isLive(others(system, 0)));
        if (found === null) continue;
        expect(found.survived).toBe(Math.min(...blocking.map(nodeSetSize)) - 1);
        expect(nodeSetSize(found.blockedBy)).toBe(found.survived + 1);
        expect(blocking).toContain(found.blockedBy);
      }
    }),
    { numRuns: 500 },
  );
});

test('writes survive as many crashes as found by trying every leader and every set of crashed nodes', () => {
  const sizes = [1, 2, 3, 4, 5, 6].flatMap(safeSettings).flatMap((setting): readonly QuorumSystem[] => [
    { kind: 'cardinality', ...setting },
    { kind: 'cardinality', ...setting, fast: null },
  ]);
  const safeSystem = randomSystem.filter((system) => examineQuorums(system).safety === 'safe');
  fc.assert(
    fc.property(fc.oneof(safeSystem, fc.constantFrom(...sizes)), fc.boolean(), (system, repeatsPhase1) => {
      const nodes = nodeNames(system);
      const survived = writesSurvive(system, { repeatsPhase1 });
      const available = availabilityOfWrites(system, { nodes: nodes.map(() => 0.5) }, { repeatsPhase1 });
      for (const writeCase of ['leaderCrashed', 'leaderAlive', 'leaderAliveRevised', 'classicRound'] as const) {
        const goesOn = writingSets(system, writeCase, repeatsPhase1);
        const leadersOf = (live: NodeSet): readonly number[] =>
          [...nodes.keys()].filter((leader) => writeCase === 'leaderCrashed' || (live & (1 << leader)) !== 0);
        const working = setsOf(system).filter(
          (live) => live !== 0 && leadersOf(live).every((leader) => goesOn(live, leader)),
        );
        const blocking = setsOf(system).filter((crashed) => !working.includes(others(system, crashed)));
        expect(setsOf(system).filter(writesTest(system, writeCase, { repeatsPhase1 }))).toEqual(working);
        expect(survived[writeCase]?.survived).toBe(Math.min(...blocking.map(nodeSetSize)) - 1);
        expect(blocking).toContain(survived[writeCase]?.blockedBy);
        expect(available[writeCase]).toBeCloseTo(working.length / 2 ** nodes.length, 9);
      }
    }),
    { numRuns: 300 },
  );
});

test('a path is available for the same sets of live nodes as found by trying all quorum pairs', () => {
  fc.assert(
    fc.property(randomSystem, (system) => {
      for (const path of paths) {
        const isLive = liveSets(system, path) ?? (() => false);
        expect(setsOf(system).filter(pathTest(system, path))).toEqual(setsOf(system).filter(isLive));
      }
    }),
    { numRuns: 300 },
  );
});

test('in a safe system, reports from a phase-1 quorum resolve every collision', () => {
  fc.assert(
    fc.property(randomSystem, (system) => {
      if (!usesFastRounds(system) || examineQuorums(system).safety !== 'safe') return;
      const phase1 = setsOf(system).filter(quorumTest({ system, phase: 'phase1' }));
      expect(phase1.every(settling(system))).toBe(true);
    }),
    { numRuns: 300 },
  );
});

test('availability is the sum over all possible live sets, with zones failing as a unit', () => {
  const chance = fc.double({ min: 0, max: 1, noNaN: true });
  fc.assert(
    fc.property(
      randomSystem,
      fc.array(chance, { minLength: 9, maxLength: 9 }),
      chance,
      (system, drawn, probability) => {
        const nodes = drawn.slice(0, nodeNames(system).length);
        const zone = { nodes: 1 | (1 << (nodes.length - 1)), probability };
        const found = availability(system, { nodes, zones: [zone] });
        for (const path of paths) {
          const isLive = liveSets(system, path);
          if (isLive === null) {
            expect(found[path]).toBeNull();
            continue;
          }
          let expected = 0;
          for (const up of setsOf(system)) {
            const chanceOfSet = nodes.reduce(
              (product, down, node) => product * ((up & (1 << node)) === 0 ? down : 1 - down),
              1,
            );
            if (isLive(up)) expected += chanceOfSet * (1 - probability);
            if (isLive(up & ~zone.nodes)) expected += chanceOfSet * probability;
          }
          expect(found[path]).toBeCloseTo(expected, 9);
        }
      },
    ),
    { numRuns: 300 },
  );
});

test('quorums are counted by size, both in total and for a given member', () => {
  fc.assert(
    fc.property(randomSystem, fc.nat(5), (system, drawn) => {
      const always = drawn % nodeNames(system).length;
      for (const phase of ['phase1', 'classic'] as const) {
        const isQuorum = quorumTest({ system, phase });
        const counts = (sets: readonly NodeSet[]): readonly number[] =>
          [0, ...nodeNames(system).map((_, node) => node + 1)].map(
            (size) => sets.filter((set) => nodeSetSize(set) === size).length,
          );
        const quorums = setsOf(system).filter(isQuorum);
        expect(quorumsBySize({ system, phase })).toEqual(counts(quorums));
        const withNode = quorums.filter((set) => (set & (1 << always)) !== 0);
        expect(quorumsBySize({ system, phase }, always)).toEqual(counts(withNode));
        if (phase === 'classic') {
          const smallest = Math.min(...quorums.map(nodeSetSize));
          expect(messageCosts(system).classic?.copies.atDecision).toBe(smallest);
        }
      }
    }),
    { numRuns: 300 },
  );
});

test('two racing proposals collide in exactly the splits where neither has a fast quorum', () => {
  fc.assert(
    fc.property(randomSystem, (system) => {
      const isFast = quorumTest({ system, phase: 'fast' });
      const splits = setsOf(system);
      const colliding = splits.filter((set) => !isFast(set) && !isFast(others(system, set)));
      expect(collisionProbability(system)).toEqual(usesFastRounds(system) ? colliding.length / splits.length : null);
    }),
    { numRuns: 500 },
  );
});

function liveSets(system: QuorumSystem, path: QuorumPath): ((live: NodeSet) => boolean) | null {
  if (!usesFastRounds(system) && (path === 'fast' || path === 'collisionRecovery')) return null;
  const isClassic = quorumTest({ system, phase: 'classic' });
  if (path === 'collisionRecovery') {
    const settles = settling(system);
    return (live) => settles(live) && isClassic(live);
  }
  return path === 'classic' ? isClassic : quorumTest({ system, phase: path === 'fast' ? 'fast' : 'phase1' });
}

/** Follows a leader through its steps after a crash, with two writes that collide. */
function writingSets(
  system: QuorumSystem,
  writeCase: WriteCase,
  repeatsPhase1: boolean,
): (live: NodeSet, leader: number) => boolean {
  const isPhase1 = quorumTest({ system, phase: 'phase1' });
  const isClassic = quorumTest({ system, phase: 'classic' });
  const settles = settling(system);
  return (live, leader) => {
    const needsNewRound = repeatsPhase1 || (live & (1 << leader)) === 0;
    const isInFastRound = usesFastRounds(system) && writeCase !== 'classicRound';
    const recovers = writeCase === 'leaderAliveRevised' && settles(live);
    const mayPropose = isPhase1(live) || (!needsNewRound && (!isInFastRound || recovers));
    return mayPropose && isClassic(live);
  };
}

/** Whether any two fast quorums have a common member in a set, by trying all pairs. */
function settling(system: QuorumSystem): (reporters: NodeSet) => boolean {
  const isFast = quorumTest({ system, phase: 'fast' });
  const quorums = setsOf(system).filter((set) => isFast(set) && minimalQuorum(set, isFast) === set);
  const common = [...new Set(quorums.flatMap((one) => quorums.map((other) => one & other)))];
  return (reporters) => common.every((members) => (members & reporters) !== 0);
}

function setsOf(system: QuorumSystem): readonly NodeSet[] {
  return Array.from({ length: 2 ** nodeNames(system).length }, (_, set) => set);
}

function others(system: QuorumSystem, set: NodeSet): NodeSet {
  return fullNodeSet(nodeNames(system).length) & ~set;
}
