import { roundStep } from '../protocol/round.ts';
import { uncoordinatedRules } from '../protocol/uncoordinated-rules.ts';
import { broken, type Mutant, sizes } from './mutant.ts';

/** Mistakes in the recovery of collisions by the acceptors. protocol.md 4.4. */
export const uncoordinatedMutants: readonly Mutant[] = [
  {
    name: 'step-2-counted-classic',
    number: 31,
    wrongStep: 'acceptors recover collisions themselves, and the votes of a classic quorum count as a decision',
    system: sizes(3, 2, 2, 3),
    rules: broken({
      ...uncoordinatedRules,
      // any phase-1 quorum will do, but then acceptors may vote for different values
      recoversFrom: (_named, heard, quorums) => (quorums.isPhase1(heard) ? heard : null),
      isChosen: (round, voters, rounds) =>
        roundStep(round) === 2 ? rounds.familyOf(round).isClassic(voters) : rounds.isQuorumOf(round, voters),
    }),
  },
  {
    name: 'step-1-vote-reported-for-step-3',
    number: 70,
    wrongStep: 'a coordinator treats a vote in step 1 as a report, although its sender may still vote in step 2',
    system: sizes(4, 3, 2, 3),
    rules: broken({ ...uncoordinatedRules, isReport: () => true }),
  },
];
