import { sizes } from '#cluster-node';
import { fullNodeSet } from '#quorums';
import { sendOnce } from './proposers.ts';
import type { Attempt, Strategy, Variant } from './variant.ts';

/**
 * An acceptor grants a round to the first proposer that asks, as in Raft. The winner has the grants of a phase-1 quorum, and leaves no
 * such quorum for another proposer. If phase-1 quorums intersect each other, the first condition implies the second.
 */
export const byVote: Strategy = {
  isShared: false,
  isGranted: true,
  propose: (attempt, value, proposers) =>
    hasQuorum(attempt) && !leavesQuorum(attempt) ? sendOnce(attempt, value, proposers) : null,
};

export const roundsByVote: Variant = {
  name: 'rounds-by-vote',
  idea: 'acceptors grant a round to the first proposer that asks',
  system: sizes(3, 2, 2),
  plan: ['vote', 'vote', 'vote'],
  situations: {
    'a proposer wins a round that an acceptor granted to the other one': (event) =>
      event.kind === 'propose' && event.attempt.isContested,
  },
  mutants: [
    {
      name: 'two-owners-by-vote',
      wrongStep: 'any phase-1 quorum wins a round, although two of them may be disjoint',
      // with three nodes, disjoint phase-1 quorums need R = N, which hides the bug
      system: sizes(4, 2, 3),
      plan: ['vote', 'vote'],
      rules: {
        vote: {
          ...byVote,
          propose: (attempt, value, proposers) => (hasQuorum(attempt) ? sendOnce(attempt, value, proposers) : null),
        },
      },
    },
    {
      name: 'grant-forgotten',
      wrongStep: 'a restarted acceptor remembers the round that it promised, but not the proposer, and grants it again',
      system: sizes(3, 2, 2),
      plan: ['vote', 'owner'],
      rules: { vote: { ...byVote, restarted: (acceptor) => ({ ...acceptor, grantee: null }) } },
    },
  ],
};

function hasQuorum({ rounds, round, reporters }: Attempt): boolean {
  return rounds.familyOf(round).isPhase1(reporters);
}

function leavesQuorum({ rounds, round, reporters }: Attempt): boolean {
  return rounds.familyOf(round).isPhase1(fullNodeSet(rounds.nodes) & ~reporters);
}
