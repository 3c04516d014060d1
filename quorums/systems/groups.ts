import type { GroupSystem, QuorumSystem } from './system.ts';

/** The quorums that have more than half of `weights`: sizes if those say the same, and else a weighted system. */
export function majorityOf(nodes: readonly string[], weights: readonly number[] = nodes.map(() => 1)): QuorumSystem {
  const needed = moreThanHalf(weights.reduce((sum, weight) => sum + weight, 0));
  const phases = { phase1: needed, classic: needed, fast: null };
  return nodes.every((node, place) => node === `n${place + 1}` && weights[place] === 1)
    ? { kind: 'cardinality', nodes: nodes.length, ...phases }
    : { kind: 'weighted', nodes, weights, ...phases };
}

/** The same setting as sizes or weights, unless it has several groups or observers. */
export function simplestForm(system: GroupSystem): QuorumSystem {
  const { nodes, weights, groups, observers } = system;
  return groups.length > 1 || observers.length > 0 ? system : majorityOf(nodes, weights);
}

/** All nodes but the observers in one group. */
export function oneGroup(
  nodes: readonly string[],
  weights: readonly number[],
  observers: readonly string[] = [],
): GroupSystem {
  const groups = [{ name: '1', nodes: nodes.filter((node) => !observers.includes(node)) }];
  return { kind: 'groups', nodes, weights, groups, observers, fast: null };
}

/** A group that counts: its voters by their place in the system, and the weight that a quorum needs of them. */
export type CountedGroup = Readonly<{ voters: readonly Readonly<{ place: number; weight: number }>[]; needed: number }>;

/** The groups whose weight is not 0. The weight of an observer raises what its group needs, although it never votes. */
export function countedGroups({ nodes, weights, groups, observers }: GroupSystem): readonly CountedGroup[] {
  return groups.flatMap((group) => {
    const members = nodes.flatMap((node, place) =>
      group.nodes.includes(node) ? [{ node, place, weight: weights[place] ?? 0 }] : [],
    );
    const total = weightOf(members);
    const voters = members.filter(({ node }) => !observers.includes(node));
    return total === 0 ? [] : [{ voters, needed: moreThanHalf(total) }];
  });
}

/** The total weight. */
export function weightOf(voters: CountedGroup['voters']): number {
  return voters.reduce((sum, { weight }) => sum + weight, 0);
}

/** The smallest whole number above half of `total`. */
export function moreThanHalf(total: number): number {
  return Math.floor(total / 2) + 1;
}
