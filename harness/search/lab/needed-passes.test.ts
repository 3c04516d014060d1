import { expect, test } from 'vitest';
import { neededPasses } from './needed-passes.ts';

const rates = Array.from({ length: 61 }, (_, step) => 1000 ** (-step / 60));

/** The exact chance, for each of `rates`, that an unfixed program passes. Its rate is measured until either limit is reached. */
function chancesOfLuck(failedMax: number, runsMax: number): readonly number[] {
  const ends: { orders: number; failed: number; passed: number }[] = [];
  let open = [1];
  for (let runs = 1; runs <= runsMax; runs++) {
    const next = [...open, 0].map((orders, failed, all) => orders + (all[failed - 1] ?? 0));
    for (const [failed, orders] of next.entries())
      if (failed === failedMax || (runs === runsMax && failed > 0))
        ends.push({ orders, failed, passed: runs - failed + neededPasses({ failed, runs }) });
    open = next.slice(0, failedMax);
  }
  return rates.map((rate) =>
    ends.reduce((sum, end) => sum + end.orders * rate ** end.failed * (1 - rate) ** end.passed, 0),
  );
}

test.each([1, 2, 3, 5, 20, 100])(
  'an unfixed program passes at most once in 100, if measuring stops at %i failures',
  (failedMax) => {
    const worst = Math.max(...[1, 2, 5, 6, 20, 100, 500].flatMap((runsMax) => chancesOfLuck(failedMax, runsMax)));
    expect(worst).toBeLessThanOrEqual(0.01);
    expect(worst).toBeGreaterThan(0.003);
  },
);

test('more failures need fewer passes', () => {
  expect([0, 1, 2, 5].map((failed) => neededPasses({ failed, runs: 5 }))).toEqual([Infinity, 495, 41, 4]);
});
