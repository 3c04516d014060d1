import { expect, test } from 'vitest';
import { rowOf } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { Trial } from '../../lab/laboratory.ts';
import { calmPair } from './calm-pair.ts';

const subject = 'error of write';

/** A build that has errors with these seeds. */
function build(seeds: readonly number[]): (plan: RunPlan) => Promise<Trial> {
  return async ({ seed, calm }) => {
    const disturbances = seeds.includes(seed) && calm?.excused.includes(subject) !== true ? [{ subject }] : [];
    const violations = disturbances.map(() => ({ kind: rowOf('calmError') }));
    return { attempt: { violations }, judged: { judgement: { facts: { disturbances } } } } as unknown as Trial;
  };
}

test.each([
  [[0, 1, 2], [], true],
  [[0, 2, 3], [], true],
  [[0, 2], [], false],
  [[0, 1, 2, 3], [0], false],
  [[0, 1, 2, 3], [2], false],
])('errors with the seeds %j, and with %j on the baseline, are a failure: %s', async (now, old, isFailure) => {
  const plan = { seed: 0 } as RunPlan;
  const builds = { tested: build(now), covered: build(now), baseline: build(old) };
  const { failure } = await calmPair(plan, await builds.baseline(plan), builds);
  expect(failure !== null).toBe(isFailure);
});
