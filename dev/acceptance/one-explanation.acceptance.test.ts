import { expect } from 'vitest';
import { convictedRuns } from '../../cluster-node/system/testing/convicted-runs.ts';
import { expectOneExplanation } from '../../cluster-node/system/testing/expect-one-explanation.ts';
import { longTest as test } from './testing/acceptance-test.ts';

const runsMin = 200;

/** Broken protocols that clients notice in some of the runs. */
const mutants = [
  'double-vote',
  'own-value-first',
  'classic-too-small',
  'recovery-too-small',
  'learner-ignores-value',
  'heads-for-weights',
  'live-majority',
  'amnesia',
  'applies-past-a-hole',
  'highest-sequence-only',
  'early-answer',
  'local-read',
  'lease-without-margin',
  'lease-on-wall-clock',
  'lease-forgotten',
  'client-side-learning',
  'apply-reads-clock',
  'any-learner-answers',
];

test(`summary, page and minimal history of ${runsMin} invalid runs name the same contradiction`, () => {
  let runs = 0;
  for (const mutant of mutants) {
    for (const run of convictedRuns(mutant, { count: 40, seedsMax: 150 })) {
      expectOneExplanation(run);
      runs += 1;
    }
  }
  expect(runs).toBeGreaterThanOrEqual(runsMin);
});
