const luckMax = 0.01;

/**
 * The passes in a row that rule out luck, after `failed` of `runs` have failed with the bug. If a change has no effect, all orders of the
 * old and the new runs are equally likely. So this is the count at which at most 1 in 100 of them have every failure among the old runs
 * (Fisher's exact test). It assumes nothing about the true rate. A run that was selected for failing must not be among `runs`. Pure.
 */
export function neededPasses({ failed, runs }: Readonly<{ failed: number; runs: number }>): number {
  if (failed === 0) return Number.POSITIVE_INFINITY;
  let passes = 0;
  for (let luck = 1; luck > luckMax + Number.EPSILON; passes++) luck *= 1 - failed / (runs + passes + 1);
  return passes;
}
