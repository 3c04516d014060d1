import { counted } from '#foundation';
import type { Attempt } from './search.ts';

/** How the runs of a case ended. `same`: the wanted check failed; `other`: another one failed. */
export type Tally = Readonly<{ tries: number; same: number; other: number; valid: number; unknown: number }>;

/** `fingerprint`: the wanted failure; null: none. */
export function tallyOf(attempts: readonly Attempt[], fingerprint: string | null): Tally {
  const count = (outcome: Outcome): number => attempts.filter((one) => outcomeOf(one, fingerprint) === outcome).length;
  return {
    tries: attempts.length,
    same: count('same'),
    other: count('other'),
    valid: count('valid'),
    unknown: count('unknown'),
  };
}

type Outcome = Exclude<keyof Tally, 'tries'>;

export function outcomeOf(attempt: Attempt, fingerprint: string | null): Outcome {
  if (attempt.verdict !== 'invalid') return attempt.verdict;
  return attempt.fingerprint === fingerprint ? 'same' : 'other';
}

/** For example "failed 4 of 5 times, in the same way". */
export function tallyText({ tries, same, other, unknown }: Tally): string {
  const failed = `failed ${same + other} of ${counted(tries, 'time')}`;
  const mixed = `, ${same} in the same way and ${other} in another way`;
  const ways = same > 0 ? (other > 0 ? mixed : ', in the same way') : other > 0 ? ', in another way' : '';
  return `${failed}${ways}${unknown === 0 ? '' : `; ${counted(unknown, 'run')} ended unknown`}`;
}

/** One line about a run. */
export function attemptText(attempt: Attempt, fingerprint: string | null): string {
  const outcome = outcomeOf(attempt, fingerprint);
  if (outcome === 'valid') return 'did not fail';
  if (outcome === 'same') return 'failed in the same way';
  const way = fingerprint === null ? 'failed' : 'failed in another way';
  return `${outcome === 'other' ? way : 'unknown'}: ${attempt.sentence}`;
}
