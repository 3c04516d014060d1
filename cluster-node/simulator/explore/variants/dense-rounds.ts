import { type Round, Rounds } from '#cluster-node';
import type { NodeSet, QuorumFamily } from '#quorums';

/** Rounds 1, 2, 3 and so on. Unlike those of the nodes, their numbers contain no owner and no step, so every number is a round. */
export class DenseRounds extends Rounds {
  /** `areShared`: for each round, whether it may carry several values. */
  constructor(quorums: QuorumFamily, areShared: readonly boolean[]) {
    super(quorums, { settingOf: () => 0, isShared: (round) => areShared[round - 1] ?? false });
  }

  override holdsQuorumBetween(above: Round, below: Round, members: NodeSet): boolean {
    return roundsBelow(below).some((round) => round > above && this.isQuorumOf(round, members));
  }
}

/** The rounds from 1 to `end` − 1. */
export function roundsBelow(end: number): readonly Round[] {
  return Array.from({ length: end - 1 }, (_, place) => (place + 1) as Round);
}
