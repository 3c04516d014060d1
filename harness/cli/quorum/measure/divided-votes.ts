import type { Fault } from '#ports';
import { closestQuorums, fullNodeSet, membersOf, type NodeSet, nodeNames, pathTest, type QuorumSystem } from '#quorums';

/** Two operations that collide, and the partition that divides the votes between them. */
export type DividedVotes = Readonly<{ homes: readonly [string, string]; partition: Fault }>;

/**
 * A collision that cannot be recovered while only the nodes of `alive` are up, because the votes of the others may have
 * chosen either value. Each half of the live nodes receives messages from only one of two home nodes, which are not the
 * leader if possible. Null unless the common members of the two fast quorums that share the fewest nodes are dead.
 */
export function dividedVotes(system: QuorumSystem, alive: NodeSet, leader: string): DividedVotes | null {
  const half = halfOf(system, alive);
  if (half === null) return null;
  const nodes = nodeNames(system);
  const [one, other] = [membersOf(half, nodes), membersOf(alive & ~half, nodes)];
  const [home, otherHome] = [one, other].map((members) => members.find((node) => node !== leader) ?? members[0]);
  if (home === undefined || otherHome === undefined) return null;
  const grudge = Object.fromEntries([
    ...one.map((node) => [node, [otherHome]] as const),
    ...other.map((node) => [node, [home]] as const),
  ]);
  return { homes: [home, otherHome], partition: { kind: 'partition', variant: 'divided-votes', grudge } };
}

/** Live nodes that form a fast quorum together with the dead ones, as do the other live nodes. */
function halfOf(system: QuorumSystem, alive: NodeSet): NodeSet | null {
  const isFast = pathTest(system, 'fast');
  const dead = fullNodeSet(nodeNames(system).length) & ~alive;
  const [closest = 0] = closestQuorums(system, 'two fast meet') ?? [];
  const half = closest & alive;
  return isFast(half | dead) && isFast((alive & ~half) | dead) ? half : null;
}
