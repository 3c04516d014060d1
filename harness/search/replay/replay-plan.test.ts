import { expect, test } from 'vitest';
import { tallyOf } from '../lab/tally.ts';
import { replayedPlanText } from './replay-plan.ts';

test('a replay that ends unknown says what is missing, and what to do', () => {
  const sentence = 'none of 9 operations succeeded';
  const runs = [
    { verdict: 'unknown', sentence, reasonId: 'noSuccess', fingerprint: null, directory: null, tookMs: 1 },
  ] as const;
  const text = replayedPlanText({
    version: 1,
    verdict: 'unknown',
    sentence: 'no verdict',
    tally: tallyOf(runs, null),
    runs,
  });
  expect(text).toMatch(/^Missing: +none of 9 operations succeeded\nTo do: +Check the requests/m);
});
