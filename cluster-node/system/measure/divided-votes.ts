import type { Fault } from '#interfaces';
import { closestQuorums, fullNodeSet, membersOf, type NodeSet, nodeNames, pathTest, type QuorumSystem } from '#quorums';

/** Two operations that collide, and the partition that divides the votes between them. */
export type DividedVotes = Readonly<{ homes: readonly [string, string]; partition: Fault }>;

/**
 * Plans a collision that the nodes in `alive` cannot recover, because the votes of the dead nodes may have chosen either value. Each half
 * of the live nodes receives messages from only one of two home nodes, which are not the leader if possible. Returns null unless the
 * smallest intersection of two fast quorums contains only dead nodes.
 */
export function dividedVotes(system: QuorumSystem, alive: NodeSet, leader: string): DividedVotes | null {
  const half = halfOf(system, alive);
  if (half === null) return null;
  const nodes = nodeNames(system);
  const one = membersOf(half, nodes);
  const other = membersOf(alive & ~half, nodes);
  const [home, otherHome] = [one, other].map((members) => members.find((node) => node !== leader) ?? members[0]);
  if (home === undefined || otherHome === undefined) return null;
  const grudge = Object.fromEntries([
    ...one.map((node) => [node, [otherHome]] as const),
    ...other.map((node) => [node, [home]] as const),
  ]);
  return { homes: [home, otherHome], partition: { kind: 'partition', variant: 'divided-votes', grudge } };
}

/** Splits the live nodes into two halves that each form a fast quorum with the dead nodes. Returns one half. */
function halfOf(system: QuorumSystem, alive: NodeSet): NodeSet | null {
  const isFast = pathTest(system, 'fast');
  const dead = fullNodeSet(nodeNames(system).length) & ~alive;
  const [closest = 0] = closestQuorums(system, 'two fast meet') ?? [];
  const half = closest & alive;
  return isFast(half | dead) && isFast((alive & ~half) | dead) ? half : null;
}
