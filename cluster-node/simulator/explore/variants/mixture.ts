import { highestRound, sizes } from '#cluster-node';
import { byRecovery } from './rounds-by-recovery.ts';
import type { Variant } from './variant.ts';

/** `decide` needs only the quorums of each round and whether it is shared. So the strategies can be mixed freely. */
export const mixture: Variant = {
  name: 'mixture',
  idea: 'each round has its own strategy',
  system: sizes(3, 2, 2, 3),
  plan: ['any', 'any'],
  situations: {
    'a proposer takes over a value from a round with another strategy': (event) => {
      if (event.kind !== 'propose') return false;
      const { pick, plan, reports } = event.attempt;
      return pick.kind === 'forced' && plan[highestRound(reports) - 1] !== plan[event.round - 1];
    },
    'a round with one value recovers a collision': (event) =>
      event.kind === 'propose' &&
      ['K2b', 'K2c'].includes(event.attempt.pick.case) &&
      !event.attempt.rounds.isShared(event.round),
  },
  mutants: [
    {
      name: 'same-quorums-in-all-rounds',
      wrongStep: 'a classic quorum chooses a value in every round, even in one that may carry several values',
      system: sizes(3, 2, 2, 3),
      plan: ['recovery', 'owner'],
      rules: { recovery: { ...byRecovery, isShared: false } },
    },
  ],
};
