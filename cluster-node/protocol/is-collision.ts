import type { NodeSet } from '#quorums';
import type { Tally } from './learner.ts';
import type { Round } from './round.ts';
import type { Rounds } from './rounds.ts';

/**
 * Whether `round` has certainly collided in an instance with these votes: no value can reach a quorum, even if it gets all
 * outstanding votes of the nodes in `awaited`. protocol.md 4.4.
 */
export function isCollision(tallies: readonly Tally[], round: Round, awaited: NodeSet, rounds: Rounds): boolean {
  if (tallies.length < 2) return false;
  const votes = tallies.filter((tally) => tally.round === round);
  const heard = votes.reduce<NodeSet>((set, { voters }) => set | voters, 0);
  const unheard = awaited & ~heard;
  return votes.length > 1 && !votes.some(({ voters }) => rounds.isQuorumOf(round, voters | unheard));
}
