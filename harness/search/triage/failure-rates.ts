/** Decides from pairs of runs with the same steps and seeds whether a program fails more easily than its baseline. Pure. */
import { counted } from '#foundation';
import { isLater, type Onset } from './onset.ts';

export type Rate = Readonly<{ failed: number; runs: number }>;

/** The runs of one seed. Null: that program did not fail. `isSame`: both have passed in the very same way (default: false). */
export type Pair = Readonly<Record<'now' | 'baseline', Onset | null> & { isSame?: boolean }>;

/** Equal programs reach these odds with a chance of at most 1 in so many, however long the pairs go on (Ville's inequality). */
const oddsOfMoreOften = 100;
/** The two ways to be worse, with their weights. Five pairs prove the first, and eight failures the second, however rare they are. */
const nearlyAlways = { weight: 0.2, now: 0.95, baseline: 0.02 } as const;
const mostlyFirst = { weight: 0.8, share: 0.95 } as const;
/** A program that fails ten times as often as its baseline fails first with this share of the seeds, and an equal one with at most half. */
const firstShares = { ofWorse: 0.9, ofEqual: 0.5 } as const;
/** The programs are alike if the counts are so many times as likely for an equal program as for such a worse one. One seed is never enough. */
const oddsOfAlike = 20;

/**
 * A sequential test, so it may be asked after each pair. The pairs may have different plans, if each plan was chosen before its runs. With
 * many steps both programs may fail in each run, so it also counts which of them fails first. `priorOdds`: what else speaks for it.
 */
export function failsMoreOften(pairs: readonly Pair[], priorOdds: number = 1): boolean {
  const { now, baseline, nowFirst, baselineFirst } = countsOf(pairs);
  // A change that seldom acts may still fail nearly each time that it does.
  const runs = pairs.filter(({ isSame = false }) => !isSame).length;
  const likelihood = (rate: number, failed: number): number => rate ** failed * (1 - rate) ** (runs - failed);
  const equalRate = (nearlyAlways.now + nearlyAlways.baseline) / 2;
  const ofRates =
    (likelihood(nearlyAlways.now, now) * likelihood(nearlyAlways.baseline, baseline)) /
    (likelihood(equalRate, now) * likelihood(equalRate, baseline));
  const ofOrder = (2 * mostlyFirst.share) ** nowFirst * (2 * (1 - mostlyFirst.share)) ** baselineFirst;
  return priorOdds * (nearlyAlways.weight * ofRates + mostlyFirst.weight * ofOrder) >= oddsOfMoreOften;
}

/** Whether the baseline fails about as often and as early. The pairs have to be of one plan. */
export function failsAlike(pairs: readonly Pair[]): boolean {
  const { nowFirst, baselineKeptUp } = countsOf(pairs);
  const likelihood = (share: number): number => share ** nowFirst * (1 - share) ** baselineKeptUp;
  return likelihood(firstShares.ofEqual) >= oddsOfAlike * likelihood(firstShares.ofWorse);
}

type Counts = Readonly<Record<'now' | 'baseline' | 'nowFirst' | 'baselineFirst' | 'baselineKeptUp', number>>;

/** The seeds with which each program failed, failed first or alone, and with which the baseline failed no later than the other. */
export function countsOf(pairs: readonly Pair[]): Counts {
  const count = (holds: (pair: Pair) => boolean): number => pairs.filter(holds).length;
  return {
    now: count(({ now }) => now !== null),
    baseline: count(({ baseline }) => baseline !== null),
    nowFirst: count(({ now, baseline }) => isLater(baseline, now)),
    baselineFirst: count(({ now, baseline }) => isLater(now, baseline)),
    baselineKeptUp: count(({ now, baseline }) => baseline !== null && !isLater(baseline, now)),
  };
}

export function ratesText(pairs: readonly Pair[]): string {
  const { now, baseline, baselineKeptUp } = countsOf(pairs);
  const later = baseline > baselineKeptUp ? `, which needs more steps in ${baseline - baselineKeptUp} of them` : '';
  return `fails ${now} of ${counted(pairs.length, 'run')}, and ${baseline} of ${pairs.length} on the baseline${later}`;
}
