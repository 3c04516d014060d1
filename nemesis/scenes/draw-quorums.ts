import type { Rng } from '#interfaces';
import { without } from '../grudge.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';

/** The acceptors of one turn. Each list is a minimal quorum together with the senders, in the order in which they are preferred. */
export type TurnQuorums = Readonly<Record<'promisers' | 'voters', readonly string[]>>;

/** `avoided`: groups of nodes. Those of the first are taken last, and nodes of no group first. */
export function preferredOrder(
  nodes: readonly string[],
  avoided: readonly (readonly string[])[],
  rng: Rng,
): readonly string[] {
  const last = [...avoided, nodes].flatMap((group) => rng.shuffled(group));
  return [...new Set(last)].filter((node) => nodes.includes(node)).toReversed();
}

/** The first nodes of `order` that the senders need for a quorum. */
export function minimalQuorum(
  quorums: NamedQuorums,
  path: 'leader-change' | 'classic' | 'fast',
  { senders, order }: Readonly<Record<'senders' | 'order', readonly string[]>>,
): readonly string[] {
  const others = without(order, senders);
  return without(quorums.smallest(path, [...senders, ...others], others.toReversed()), senders);
}

/** The nodes of all lists, each at its first place. */
export function joined(...lists: readonly (readonly string[])[]): readonly string[] {
  return [...new Set(lists.flat())];
}
