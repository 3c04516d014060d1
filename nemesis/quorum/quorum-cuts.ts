import type { Fault, Grudge } from '#interfaces';
import { completeGrudge, without } from '../grudge.ts';
import type { QuorumVariant } from './quorum-variant.ts';

/** Cuts the links between `members` and all other nodes. */
export function cutOff(nodes: readonly string[], members: readonly string[]): Grudge {
  return completeGrudge([members, without(nodes, members)]);
}

/** The partition of a fault along quorums. */
export function quorumPartition(variant: QuorumVariant, grudge: Grudge): Fault {
  return { kind: 'partition', variant, grudge };
}
