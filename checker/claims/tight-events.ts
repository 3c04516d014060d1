import type { QuorumFamily } from '#quorums';
import type { ClaimedRun, DecidedClaim, RoundKind } from './claim-events.ts';
import { claimsWhere } from './claim-list.ts';
import { VoteIndex } from './vote-index.ts';

/** A coordinator picked a value for `instance` in `round` from one report of each of `reporters`. */
export type PickClaim = Readonly<{ kind: 'pick'; instance: number; round: number; reporters: readonly string[] }>;

/** A trace event with its time. All nodes must use the same clock. */
export type TimedClaim = (DecidedClaim | PickClaim) & Readonly<{ atNs: number }>;

/** The input for counting tight events. */
export type TightRun = Omit<ClaimedRun, 'family' | 'familyOf'> &
  Readonly<{ family: Family; familyOf?: (round: number) => Family; timed: Iterable<TimedClaim> }>;

type Family = Omit<QuorumFamily, 'nodes'>;

/**
 * Counts the decisions that a later coordinator barely found. Such a decision was made by a minimal phase-2 quorum, a
 * coordinator in a higher round picked from the reports of a minimal phase-1 quorum, and no phase-1 quorum meets those
 * voters in a smaller subset of the shared members. A pick counts once for each kind of round in which its instance was decided this
 * way. A decision does not count if one of its votes is missing from the journals. It also does not count if the quorums
 * changed between the two rounds, because the next leader then needs reports for both the old and the new quorums.
 */
export function countTightEvents(run: TightRun): Readonly<Record<RoundKind, number>> {
  const picks = claimsWhere(run.timed, (claim) => claim.kind === 'pick');
  const picked = new Set(picks.map(({ instance }) => instance));
  const votes = new VoteIndex(run, picked);
  const { family: only, familyOf = () => only } = run;
  const decisions = Map.groupBy(
    claimsWhere(run.timed, ({ instance }) => picked.has(instance)).filter(isDecided),
    ({ instance }) => instance,
  );
  const counts = { classic: 0, fast: 0 };
  for (const pick of picks) {
    if (votes.unread !== 0) continue;
    const family = familyOf(pick.round);
    const kinds = (decisions.get(pick.instance) ?? [])
      .filter(({ round, atNs }) => round < pick.round && atNs < pick.atNs && familyOf(round) === family)
      .filter((decision) => isTight(pick, decision, { votes, family }))
      .map(({ roundKind }) => roundKind);
    for (const kind of new Set(kinds)) counts[kind] += 1;
  }
  return counts;
}

function isDecided(claim: TimedClaim): claim is DecidedClaim & Readonly<{ atNs: number }> {
  return claim.kind === 'decided';
}

function isTight(
  { reporters }: PickClaim,
  { instance, round, roundKind, value }: DecidedClaim,
  { votes, family }: Readonly<{ votes: VoteIndex; family: Family }>,
): boolean {
  const read = votes.nodes.setOf(reporters);
  const voted = votes.ballot(instance, round, value)?.voters ?? 0;
  const everybody = votes.nodes.setOf(votes.nodes.namesOf(-1));
  const isPhase2 = (set: number): boolean => votes.isQuorum({ round, roundKind }, set);
  const spared = (everybody & ~voted) | (read & voted);
  return (
    isSmallest(read, read, (set) => family.isPhase1(set)) &&
    isSmallest(voted, voted, isPhase2) &&
    isSmallest(spared, read & voted, (set) => family.isPhase1(set))
  );
}

/** Whether `set` is a quorum, and stops being one if any one of `members` is removed. */
function isSmallest(set: number, members: number, isQuorum: (set: number) => boolean): boolean {
  if (!isQuorum(set)) return false;
  for (let left = members; left !== 0; left &= left - 1) if (isQuorum(set & ~(left & -left))) return false;
  return true;
}
