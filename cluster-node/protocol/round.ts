import { type Brand, invariant } from '#foundation';

/**
 * The number of an attempt: the triple (n, owner, step) in lexicographic order, packed into one safe integer. Rounds
 * are compared with `<`, and the steps of one owner are neighbours. 0 means none. protocol.md section 1.
 *
 * Step 0 is classic and begins with a phase 1. Step 1 is the fast round that follows without another phase 1, for the
 * instances in which step 0 sent nothing. Step 2 recovers collisions of step 1. It is classic, unless the acceptors recover them
 * without the coordinator: then votes in step 2 may differ, and step 3 is the classic recovery. protocol.md 4.4.
 */
export type Round = Brand<number, 'Round'>;
export type RoundKind = 'classic' | 'fast';
type RoundStep = 0 | 1 | 2 | 3;

const owners = 32;
const steps = 4;
/** The quorums of a running cluster can change: the leading part of n is the number of their setting. */
export const roundsPerSetting: number = 2 ** 32;
/** The maximum number of settings for which a round is still a safe integer. */
export const settingsMax: number = 2 ** 14;
const numbersEnd = settingsMax * roundsPerSetting;

export const noRound: Round = 0 as Round;

/** @throws InvariantViolation unless n ≥ 1 and 0 ≤ owner < 32 */
export function roundOf(n: number, owner: number, step: RoundStep): Round {
  invariant(Number.isSafeInteger(n) && n >= 1 && n < numbersEnd, 'a round has a number from 1', { n });
  invariant(Number.isInteger(owner) && owner >= 0 && owner < owners, 'a round has an owner', { owner });
  return ((n * owners + owner) * steps + step) as Round;
}

export function roundNumber(round: Round): number {
  return Math.floor(round / (owners * steps));
}

/** The index of the only node that may send 1a and 2a in `round`. */
export function roundOwner(round: Round): number {
  return Math.floor(round / steps) % owners;
}

export function roundStep(round: Round): number {
  return round % steps;
}

/** The number of the quorum setting of `round`: 0 until the quorums are changed. protocol.md 4.12. */
export function settingOf(round: Round): number {
  return Math.floor(round / (roundsPerSetting * owners * steps));
}

/** The lowest n of a round that is above those of `seen` and has the quorums of `setting`. */
export function nextNumber(seen: readonly Round[], setting: number): number {
  return Math.max(setting * roundsPerSetting, ...seen.map(roundNumber)) + 1;
}

/** The kind of a round in a cluster whose coordinators recover collisions. `Rounds` knows it for every cluster. */
export function roundKind(round: Round): RoundKind {
  return round % steps === 1 ? 'fast' : 'classic';
}

/** The round of the same owner and n at `step`. */
export function withStep(round: Round, step: RoundStep): Round {
  return (round - (round % steps) + step) as Round;
}

/** The highest round of the same owner and n. */
export function lastStep(round: Round): Round {
  return withStep(round, 3);
}

/** True when `value`, from a message or a file, is a possible round or 0. */
export function isRound(value: unknown): value is Round {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}
