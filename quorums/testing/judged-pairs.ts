import fc from 'fast-check';
import { examineQuorums } from '../safety/examine-quorums.ts';
import { usesFastRounds } from '../systems/fast-rounds.ts';
import { nodeNames, numberedNodes } from '../systems/nodes.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { allSettings } from './all-settings.ts';
import { allWays } from './judged-node.ts';
import { randomSystem } from './random-systems.ts';

/** Today's setting and the new one. Each is safe by itself. */
export type Pair = readonly [today: QuorumSystem, candidate: QuorumSystem];

/** All changes between the safe sizes of these numbers of nodes, with and without fast rounds. */
export function pairsOfSizes(counts: readonly number[]): readonly Pair[] {
  return allPairs(counts.flatMap(allSettings).map((setting) => ({ kind: 'cardinality', ...setting })));
}

/**
 * The changes between the safe settings of three nodes with these weights, of which at least one has fast rounds. A classic quorum is as
 * small as L allows. The names of the nodes do not matter, so today's weights ascend.
 */
export function pairsOfWeights(choices: readonly number[]): readonly Pair[] {
  return allPairs(
    allWays(3, choices).flatMap((weights) => {
      const total = weights.reduce((sum, weight) => sum + weight, 0);
      return allSettings(total)
        .filter(({ phase1, classic }) => phase1 + classic === total + 1)
        .map((setting): QuorumSystem => ({ ...setting, kind: 'weighted', nodes: numberedNodes(3), weights }));
    }),
  ).filter(
    (ends) =>
      ends.some(usesFastRounds) &&
      'weights' in ends[0] &&
      ends[0].weights.join() === ends[0].weights.toSorted((one, other) => one - other).join(),
  );
}

/** Changes between random weights, grids, lists, zones and groups of up to `nodesMax` nodes. At least one end has fast rounds. */
export function randomPairs(count: number, nodesMax: number, seed: number): readonly Pair[] {
  const safe = randomSystem
    .filter((system) => nodeNames(system).length >= 3 && nodeNames(system).length <= nodesMax && isSafe(system))
    .map(withNumberedNodes);
  const pair = fc.tuple(safe, safe).filter((ends) => ends.some(usesFastRounds));
  return fc.sample(pair, { numRuns: count, seed });
}

function withNumberedNodes(system: QuorumSystem): QuorumSystem {
  if (system.kind !== 'zones') return system;
  const numbered = (node: string): string => `n${nodeNames(system).indexOf(node) + 1}`;
  return { ...system, zones: system.zones.map(({ name, nodes }) => ({ name, nodes: nodes.map(numbered) })) };
}

function allPairs(systems: readonly QuorumSystem[]): readonly Pair[] {
  const safe = systems.filter(isSafe);
  return safe.flatMap((today) =>
    safe.filter((other) => other !== today).map((candidate) => [today, candidate] as const),
  );
}

function isSafe(system: QuorumSystem): boolean {
  return examineQuorums(system).safety === 'safe';
}
