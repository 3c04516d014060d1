/** Whether a failure comes more easily than the bug of an entry of `known` did. Pure. */

import type { Ease } from '#harness/judge';

/** The rate of one bug also changes with the load and the targets of a run, so only this factor counts, and only beyond this chance. */
const higher = { factor: 3, chanceMax: 0.01 } as const;
/** Easier steps hit any bug now and then, so they have to fail so many times in a row. */
const sureFailures = 6;
/** If steps fail at this rate, a run that has passed without one of them has shown that it is needed. */
const steady = { failures: 2, rate: 2 / 3 } as const;
const failuresMax = 12;

/** `open`: more tries may show that it does. */
export function compareEase(now: Ease, listed: Ease): 'easier' | 'more often' | 'open' | 'alike' {
  if (!areWithin(now.steps, listed.steps)) return 'alike';
  const isSteady = listed.failed >= steady.failures && rateOf(listed) >= steady.rate;
  if (isSteady && now.steps.length < listed.steps.length && now.failed > 0) return 'easier';
  // The rate of an aimed fault depends on its place, which an entry does not have.
  if (now.steps.some((step) => step.split(' ').includes('aimed'))) return 'alike';
  const isAlways = now.failed === now.tries && !areWithin(listed.steps, now.steps);
  if (isAlways && now.failed >= sureFailures) return 'easier';
  const isHigher = rateOf(now) >= higher.factor * rateOf(listed);
  if (isHigher && chanceOfEqualRates(now, listed) <= higher.chanceMax) return 'more often';
  return (isAlways || isHigher) && now.failed < failuresMax ? 'open' : 'alike';
}

/** Whether each of the `steps` does no more than one of the `others`, in their order. */
function areWithin(steps: readonly string[], others: readonly string[]): boolean {
  let next = 0;
  return steps.every((step) => {
    const isMilder = (other: string): boolean => step.split(' ').every((word) => other.split(' ').includes(word));
    next = others.findIndex((other, at) => at >= next && isMilder(other)) + 1;
    return next > 0;
  });
}

function rateOf({ failed, tries }: Ease): number {
  return failed / Math.max(1, tries);
}

/** The chance that at least as many of all failures fall into the tries of `now`, if both have one rate (Fisher's exact test). */
function chanceOfEqualRates(now: Ease, listed: Ease): number {
  const failures = now.failed + listed.failed;
  let ways = 0;
  for (let own = now.failed; own <= Math.min(failures, now.tries); own++)
    ways += choose(now.tries, own) * choose(listed.tries, failures - own);
  return ways / choose(now.tries + listed.tries, failures);
}

function choose(all: number, some: number): number {
  let ways = 1;
  for (let taken = 0; taken < some; taken++) ways = (ways * (all - taken)) / (taken + 1);
  return ways;
}
