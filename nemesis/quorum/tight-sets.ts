import { without } from '../grudge.ts';
import type { NamedQuorums } from './named-quorums.ts';

/** A phase-2 and a phase-1 quorum with the smallest overlap that the quorum system allows. */
export type TightSets = Readonly<{
  /** A minimal phase-2 quorum that contains the leader. */
  voters: readonly string[];
  /** A minimal phase-1 quorum without the leader, with as few of the voters as possible. */
  reporters: readonly string[];
  /** The nodes in both. */
  shared: readonly string[];
}>;

/**
 * The tight sets around `leader`. Remaining choices follow `order`. null: no minimal phase-2 quorum contains the
 * leader, or every phase-1 quorum does.
 */
export function tightSets(
  quorums: NamedQuorums,
  path: 'classic' | 'fast',
  { leader, order }: Readonly<{ leader: string; order: readonly string[] }>,
): TightSets | null {
  const { nodes } = quorums;
  const others = without(order, [leader]);
  const voters = quorums.smallestWith(path, leader, others);
  if (voters === null || !quorums.hold('leader-change', without(nodes, [leader]))) return null;
  const votersFirst = [...without(voters, [leader]), ...without(others, voters)];
  const reporters = quorums.smallest('leader-change', without(nodes, [leader]), votersFirst);
  return { voters, reporters, shared: voters.filter((node) => reporters.includes(node)) };
}
