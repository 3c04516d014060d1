import { asValue, type Round, type Value } from '#cluster-node';
import type { Attempt, Claim, Move, Proposer, Proposers } from './variant.ts';

export const bothProposers: readonly Proposer[] = [0, 1];

/** The value that each proposer sends if its pick is free. */
export const ownValues: readonly [Value, Value] = [asValue('x'), asValue('y')];

export const idleProposers: Proposers = { sent: [], used: [], allocated: [], allocator: { epoch: 0, count: 0 } };

/** The proposer of `attempt` sends a 2a with `value`. */
export function send(
  attempt: Attempt,
  value: Value,
  proposers: Proposers,
  round: Round = attempt.round,
): Move<Proposers> {
  const others = proposers.sent.filter((sent) => sent.round !== round || sent.value !== value);
  const sent = [...others, { round, value }].sort((a, b) => a.round - b.round || (a.value < b.value ? -1 : 1));
  const isSecond = others.some((other) => other.round === round);
  return { event: { kind: 'propose', round, value, attempt, isSecond }, next: { ...proposers, sent } };
}

/** Like `send`, but each proposer sends only one 2a in a round. */
export function sendOnce(attempt: Attempt, value: Value, proposers: Proposers): Move<Proposers> | null {
  if (hasClaim(proposers.used, attempt)) return null;
  return send(attempt, value, { ...proposers, used: withClaim(proposers.used, attempt) });
}

export function hasClaim(claims: readonly Claim[], { round, proposer }: Claim): boolean {
  return claims.some((claim) => claim.round === round && claim.proposer === proposer);
}

export function withClaim(claims: readonly Claim[], { round, proposer }: Claim): readonly Claim[] {
  if (hasClaim(claims, { round, proposer })) return claims;
  return [...claims, { round, proposer }].sort((a, b) => a.round - b.round || a.proposer - b.proposer);
}
