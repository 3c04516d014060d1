import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import type { PlanAttempt } from './hunt-runs.ts';
import { withoutFrozenClock } from './without-frozen-clock.ts';

const plan = { seed: 1, isComparable: true } as RunPlan;
const passed = { verdict: 'valid' } as PlanAttempt;

test.each<[string, string, (one: RunPlan) => boolean, boolean]>([
  ['a crash with a frozen clock', 'report', (one) => one.isComparable === true, true],
  ['wrong data with a frozen clock', 'data', (one) => one.isComparable === true, false],
  ['a crash with one seed', 'report', (one) => one.isComparable === true && one.seed === 1, false],
  ['a crash at any timing', 'report', () => true, false],
])('%s is dropped only if the clock explains it', async (_, family, fails, isDropped) => {
  const failed = { verdict: 'invalid', fingerprint: 'f', violations: [{ family }] } as unknown as PlanAttempt;
  const runs = { run: async (one: RunPlan) => (fails(one) ? failed : passed), discard: () => {} };
  expect(await withoutFrozenClock(plan, failed, runs)).toBe(isDropped ? passed : null);
});
