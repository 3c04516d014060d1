import { expect, test } from 'vitest';
import { convictedRuns } from '../testing/convicted-runs.ts';
import { expectOneExplanation } from '../testing/expect-one-explanation.ts';

/** Broken protocols that clients notice in most runs. */
const mutants = ['local-read', 'highest-sequence-only', 'classic-too-small', 'early-answer'];

test.each(mutants)('summary, page and minimal history of %s name the same contradiction', (mutant) => {
  const runs = convictedRuns(mutant, { count: 12, seedsMax: 100 });
  expect(runs.length).toBeGreaterThanOrEqual(5);
  for (const run of runs) expectOneExplanation(run);
});
