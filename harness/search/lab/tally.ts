import { counted } from '#foundation';
import { failureWords } from '#harness/report';
import type { WantedViolation } from './related-violations.ts';
import { isSameViolation } from './related-violations.ts';
import type { Attempt } from './search.ts';

/** How the runs of a case ended. `same`: they had the wanted violation; `other`: they had only others. */
export type Tally = Readonly<{ tries: number; same: number; other: number; valid: number; unknown: number }>;

/** `wanted` null: no violation is expected. */
export function tallyOf(attempts: readonly Attempt[], wanted: WantedViolation | null): Tally {
  const count = (outcome: Outcome): number => attempts.filter((one) => outcomeOf(one, wanted) === outcome).length;
  return {
    tries: attempts.length,
    same: count('same'),
    other: count('other'),
    valid: count('valid'),
    unknown: count('unknown'),
  };
}

type Outcome = Exclude<keyof Tally, 'tries'>;

export function outcomeOf(attempt: Attempt, wanted: WantedViolation | null): Outcome {
  if (attempt.verdict !== 'invalid') return attempt.verdict;
  return wanted !== null && attempt.violations?.some((one) => isSameViolation(wanted, one)) === true ? 'same' : 'other';
}

/** For example "failed 4 of 5 times, in the same way". `isCompared`: there is a failure to compare with. */
export function tallyText({ tries, same, other, unknown }: Tally, isCompared = true): string {
  const failed = `failed ${same + other} of ${counted(tries, 'time')}`;
  const mixed = `, ${same} in the same way and ${other} in another way`;
  const ways = same > 0 ? (other > 0 ? mixed : ', in the same way') : other > 0 ? ', in another way' : '';
  return `${failed}${isCompared ? ways : ''}${unknown === 0 ? '' : `; ${counted(unknown, 'run')} ended unknown`}`;
}

/** One line about a run. */
export function attemptText(attempt: Attempt, wanted: WantedViolation | null): string {
  const outcome = outcomeOf(attempt, wanted);
  if (outcome === 'valid') return 'did not fail';
  if (outcome === 'same') return 'failed in the same way';
  const way = wanted === null ? 'failed' : 'failed in another way';
  const { sentence, exitWords } = attempt;
  const at = exitWords === undefined ? -1 : sentence.indexOf(exitWords.whole);
  const what =
    at < 0 ? sentence : sentence.slice(0, at) + failureWords({ sentence: sentence.slice(at), exitWords }).what;
  return `${outcome === 'other' ? way : 'unknown'}: ${what}`;
}
