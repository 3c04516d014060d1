import type { Violation } from '#harness/judge';
import { isSameViolation } from '#harness/search';
import type { Trial } from './certificate.ts';

type Ended = Pick<Trial, 'verdict' | 'violations' | 'blame'>;

const worstFirst: readonly Violation['family'][] = ['data', 'leaders', 'report', 'stuck'];

/** Wrong data comes before two leaders, and those before a crash or a stall. Violations of one family keep their order. Pure. */
export function bySeverity(violations: readonly Violation[]): readonly Violation[] {
  return violations.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** Whether a run has failed only by a crash, an alarm or a stall. Then further tests may still find something worse. */
export function isLesserFailure({ verdict, violations = [] }: Ended): boolean {
  return verdict === 'invalid' && rankOf(violations[0]) >= worstFirst.indexOf('report');
}

/** Whether a run has failed only by crashes that a run with today's quorums has shown too. */
export function isCleared({ blame }: Pick<Trial, 'blame'>): boolean {
  return blame?.isCleared === true;
}

/**
 * One failed run for each kind of failure that speaks against the change, the worst first. A run counts by its worst violation, and a bug
 * that today's quorums have too comes after the others of its family. Pure.
 */
export function failuresIn<Run extends Ended>(runs: readonly Run[]): readonly Run[] {
  return oneOfEachKind(runs.filter((run) => !isCleared(run)));
}

/** One failed run for each kind of crash that is cleared. Pure. */
export function softwareFindingsIn(trials: readonly Trial[]): readonly Trial[] {
  return oneOfEachKind(trials.filter(isCleared));
}

function oneOfEachKind<Run extends Ended>(runs: readonly Run[]): readonly Run[] {
  return runs
    .filter(({ verdict }) => verdict === 'invalid')
    .filter((run, place, all) => !all.slice(0, place).some((earlier) => failsAlike(earlier, run)))
    .toSorted((one, other) => Number(one.blame?.on === 'today') - Number(other.blame?.on === 'today'))
    .toSorted((one, other) => rankOf(one.violations?.[0]) - rankOf(other.violations?.[0]));
}

/** Whether a run has all the violations for which `failed` counts. After wrong data, the lesser ones may be its consequences. */
export function failsAlike(run: Ended, failed: Ended): boolean {
  const wanted = failed.violations?.slice(0, isLesserFailure(failed) ? undefined : 1) ?? [];
  return wanted.length > 0 && wanted.every((one) => run.violations?.some((other) => isSameViolation(one, other)));
}

/** A crash, an alarm or an assertion during a measurement. No run is judged there, so only its sentence identifies it. */
export function measuredFailure(sentence: string): Ended {
  const violation = { kind: sentence, family: 'report', sentence, check: sentence, place: null, atMs: null } as const;
  return { verdict: 'invalid', violations: [{ ...violation, isRough: true }] };
}

/** A failure that is not known in detail may be of the worst family. */
function rankOf(violation: Violation | undefined): number {
  return worstFirst.indexOf(violation?.family ?? 'data');
}
