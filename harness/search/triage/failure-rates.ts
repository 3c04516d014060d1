/** Decides from counts whether a program fails more often than its baseline. Pure. */
import { counted } from '#foundation';

export type Rate = Readonly<{ failed: number; runs: number }>;
export type Rates = Readonly<Record<'now' | 'baseline', Rate>>;

/** The counts are tested after each run, so the bar for "more often" is high: 5 of 5 runs against 0 of 8 just reach it. */
const chances = { ofMoreOften: 0.001, ofAlike: 0.1 } as const;
/** A single failure of the baseline may come from a much rarer bug. */
const alikeFailuresMin = 2;

/** Null: the counts do not tell yet. */
export function comparedRates(rates: Rates): 'more-often' | 'alike' | null {
  const chance = chanceIfEqual(rates);
  if (chance <= chances.ofMoreOften) return 'more-often';
  return rates.baseline.failed >= alikeFailuresMin && chance > chances.ofAlike ? 'alike' : null;
}

export function ratesText({ now, baseline }: Rates): string {
  return `fails ${now.failed} of ${counted(now.runs, 'run')}, and ${baseline.failed} of ${baseline.runs} on the baseline`;
}

/** Fisher's exact test, one-sided: the chance that the baseline gets so few of the failures if both programs fail equally often. */
function chanceIfEqual({ now, baseline }: Rates): number {
  const failures = now.failed + baseline.failed;
  let ways = 0;
  for (let few = 0; few <= baseline.failed; few++)
    ways += choices(baseline.runs, few) * choices(now.runs, failures - few);
  return ways / choices(now.runs + baseline.runs, failures);
}

function choices(all: number, some: number): number {
  let count = 1;
  for (let taken = 0; taken < some; taken++) count *= (all - taken) / (taken + 1);
  return count;
}
