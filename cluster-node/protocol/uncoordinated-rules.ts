import { lastStep, roundStep } from './round.ts';
import type { Rules } from './rules.ts';

/**
 * The rules that differ when the acceptors recover collisions themselves. They may vote for different values in step 2 too,
 * so that step needs fast quorums. Step 3 is the recovery by the coordinator. Only votes in step 2 count as reports for it,
 * because a vote in step 1 may be followed by one in step 2. protocol.md 4.4.
 */
export const uncoordinatedRules: Partial<Rules> = {
  hearsVote: () => true,
  isShared: (round) => roundStep(round) === 1 || roundStep(round) === 2,
  isReport: ({ round }) => roundStep(round) === 2,
  recoveryRound: lastStep,
};
