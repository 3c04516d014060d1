/** Decides from runs with the same steps and seeds whether a program fails more easily than its baseline. Pure. */
import { counted } from '#foundation';
import { isLater, type Onset } from './onset.ts';

export type Rate = Readonly<{ failed: number; runs: number }>;

/** The runs of one seed. Null: that program did not fail. */
export type Pair = Readonly<Record<'now' | 'baseline', Onset | null>>;

/** The counts are tested after each seed, so the bar for "more often" is high: 7 of 7 runs against 0 of 7 reach it. */
const chanceOfMoreOften = 0.001;
/** A program that fails ten times as often as its baseline fails first with this share of the seeds, and an equal one with at most half. */
const firstShares = { ofWorse: 0.9, ofEqual: 0.5 } as const;
/** The programs are alike if the counts are so many times as likely for an equal program as for such a worse one. One seed is never enough. */
const oddsOfAlike = 20;

/** With many steps both programs may fail in each run. So it also counts which of them fails first. Null: the counts do not tell yet. */
export function comparedRates(pairs: readonly Pair[]): 'more-often' | 'alike' | null {
  const { now, baseline, nowFirst, baselineFirst, baselineKeptUp } = countsOf(pairs);
  const chances = [chanceOfFailures(now, baseline, pairs.length), chanceOfOrder(nowFirst, baselineFirst)];
  if (Math.min(...chances) <= chanceOfMoreOften) return 'more-often';
  const likelihood = (share: number): number => share ** nowFirst * (1 - share) ** baselineKeptUp;
  return likelihood(firstShares.ofEqual) >= oddsOfAlike * likelihood(firstShares.ofWorse) ? 'alike' : null;
}

type Counts = Readonly<Record<keyof Pair | 'nowFirst' | 'baselineFirst' | 'baselineKeptUp', number>>;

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

/** Fisher's exact test, one-sided: the chance that the baseline gets so few of the failures if both programs fail equally often. */
function chanceOfFailures(now: number, baseline: number, runs: number): number {
  let ways = 0;
  for (let few = 0; few <= baseline; few++) ways += choices(runs, few) * choices(runs, now + baseline - few);
  return ways / choices(2 * runs, now + baseline);
}

/** The sign test, one-sided: the chance that the baseline fails first so rarely if both programs are equal. */
function chanceOfOrder(nowFirst: number, baselineFirst: number): number {
  let ways = 0;
  for (let few = 0; few <= baselineFirst; few++) ways += choices(nowFirst + baselineFirst, few);
  return ways / 2 ** (nowFirst + baselineFirst);
}

function choices(all: number, some: number): number {
  let count = 1;
  for (let taken = 0; taken < some; taken++) count *= (all - taken) / (taken + 1);
  return count;
}
