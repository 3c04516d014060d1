import { send } from './proposers.ts';
import type { Strategy } from './variant.ts';

/** Each round belongs to one proposer in advance, as on the nodes. Either proposer may be the owner, which covers all allocations. */
export const byOwner: Strategy = {
  isShared: false,
  isGranted: false,
  propose: (attempt, value, proposers) =>
    proposers.sent.some(({ round }) => round === attempt.round) ? null : send(attempt, value, proposers),
};
