import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import { violationOfKind } from '../../judge/failure/testing/violation-of-kind.ts';
import { lastIntactMs, mentionedMs } from './begun-steps.ts';
import type { Experiment, Failed } from './experimenter.ts';
import { courseOf, lastStep } from './last-step.ts';
import { densePlan, faultsOf, modelLaboratory, on, stepsOf } from './testing/model-laboratory.ts';

const plan = densePlan(...Array.from({ length: 10 }, () => [on('pause', 'n1'), on('kill', 'n2'), on('pause', 'n3')]));

async function searched(outcomeOf: (faults: number) => Experiment['outcome'], signMs: number | null = null) {
  const lab = modelLaboratory((varied: RunPlan) => outcomeOf(faultsOf(varied).length));
  return { last: await lastStep({ plan, steps: stepsOf(plan), signMs }, lab), plans: lab.plans };
}

test.each([1, 2, 13, 29, 30])(
  'finds step %i as the last that is needed, with a twin that lacks only it',
  async (needed) => {
    const { last, plans } = await searched((faults) => (faults >= needed ? 'fails' : 'passes'));
    expect(last?.kept).toHaveLength(needed);
    expect([last?.failing, last?.passing].map((twin) => twin && faultsOf(twin.plan).length)).toEqual([
      needed,
      needed - 1,
    ]);
    expect(plans.length).toBeLessThanOrEqual(10);
  },
);

test('keeps no step if it fails without any fault', async () => {
  const { last } = await searched(() => 'fails');
  expect([last?.kept, last?.passing]).toEqual([[], null]);
});

test('takes two runs if the last step before the violation is the trigger', async () => {
  const { last, plans } = await searched((faults) => (faults >= 14 ? 'fails' : 'passes'), 14_200);
  expect([last?.kept.length, plans.length]).toEqual([14, 2]);
});

test('goes on to the later steps if those before the first sign do not suffice', async () => {
  const { last } = await searched((faults) => (faults >= 20 ? 'fails' : 'passes'), 14_200);
  expect(last?.kept).toHaveLength(20);
});

test('removes no step, because that would change the run before it', async () => {
  const { plans } = await searched((faults) => (faults >= 5 ? 'fails' : 'passes'), 8000);
  for (const { schedule, seed } of plans)
    expect({ schedule, seed }).toMatchObject({ schedule: plan.schedule, seed: 1 });
});

test('has no passing twin if the run without the step proves nothing', async () => {
  const { last } = await searched((faults) => (faults >= 7 ? 'fails' : faults === 6 ? 'open' : 'passes'));
  expect([last?.kept.length, last?.passing]).toEqual([7, null]);
});

test('has no answer if the run does not fail again', async () => {
  expect((await searched(() => 'passes')).last).toBeNull();
});

test.each([
  [9, 2],
  [30, 3],
])('first tries the episode after the lost write, and finds step %i with %i runs', async (needed, runs) => {
  const lab = modelLaboratory((varied) => (faultsOf(varied).length >= needed ? 'fails' : 'passes'));
  const last = await lastStep({ plan, steps: stepsOf(plan), signMs: null, intactMs: 7500 }, lab);
  expect([last?.kept.length, lab.plans.length]).toEqual([needed, runs]);
});

test.each([
  [8, 2],
  [11, 3],
  [14, 6],
  [20, 8],
])('begins at the operation that a check mentions, and finds step %i with %i runs', async (needed, runs) => {
  const violation = {
    ...violationOfKind('twice'),
    sentence: 'order 20 was shipped 2 times',
    atMs: null,
    isCustom: true,
  };
  const ops = [2, 20].map(
    (value, index): Op => ({ index, process: index, type: 'invoke', f: 'pay', value, timeNs: index * 7.5e9 }),
  );
  const failed: Partial<Failed> = { plan, steps: stepsOf(plan), violation, mentionedMs: mentionedMs(ops, violation) };
  const lab = modelLaboratory((varied) => (faultsOf(varied).length >= needed ? 'fails' : 'passes'));
  expect([(await lastStep(courseOf(failed as Failed), lab))?.kept.length, lab.plans.length]).toEqual([needed, runs]);
});

test('data is not lost before the write that a read misses', () => {
  const ops = (['write', 'write', 'read'] as const).map(
    (f, index): Op => ({
      index,
      process: index,
      type: 'invoke',
      f,
      value: null,
      timeNs: index === 0 ? 0 : index + 9e9,
    }),
  );
  expect(lastIntactMs(ops, { ...violationOfKind('stale'), operations: [0, 1, 2] })).toBeCloseTo(9000);
});
