import { expect, test } from 'vitest';
import { comparedRates } from './failure-rates.ts';

test.each([
  [5, 5, 0, 8, 'more-often'],
  [5, 5, 0, 7, null],
  [1, 8, 0, 24, null],
  [10, 10, 1, 12, 'more-often'],
  [1, 1, 1, 1, null],
  [3, 3, 2, 3, 'alike'],
  [8, 8, 2, 8, null],
  [0, 6, 2, 6, 'alike'],
])('%i failures in %i runs, against %i in %i on the baseline: %s', (failed, runs, oldFailed, oldRuns, answer) => {
  expect(comparedRates({ now: { failed, runs }, baseline: { failed: oldFailed, runs: oldRuns } })).toBe(answer);
});
