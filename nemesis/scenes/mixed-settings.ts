import { nodeNames, overNodes, type QuorumSystem } from '#quorums';
import { without } from '../grudge.ts';
import { quorumsOn } from '../quorum/change-sets.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';

/** The two settings of scenes on mixed nodes. All nodes start with `from`, and the `members` of `to` can get that one. Plain data. */
export type MixedSettings = Readonly<{ from: QuorumSystem; to: QuorumSystem; members: readonly string[] }>;

/** One of the two settings. */
export type MixedSide = 'from' | 'to';

/** The quorums of each setting among all `nodes`. Pure. */
export function mixedQuorums(
  nodes: readonly string[],
  { from, to }: MixedSettings,
): Readonly<Record<MixedSide, NamedQuorums>> {
  return { from: quorumsOn(nodes, from), to: quorumsOn(nodes, overNodes(to, nodeNames(from))) };
}

export function otherSide(side: MixedSide): MixedSide {
  return side === 'from' ? 'to' : 'from';
}

/** Whether a phase 1 has to hear every node that serves clients, and so also the one that has acknowledged a write. Pure. */
export function asksEveryNode(quorums: NamedQuorums): boolean {
  return quorums.frontNodes.every((node) => !quorums.hold('leader-change', without(quorums.nodes, [node])));
}
