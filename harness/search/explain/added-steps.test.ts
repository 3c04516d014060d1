import { expect, test } from 'vitest';
import type { AddedFault } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import { scheduleOf } from '#nemesis';
import { followsAddedFault, neededFaults, withAddedSteps } from './added-steps.ts';
import type { Failed } from './experimenter.ts';
import { densePlan, faultsOf, modelLaboratory, on, stepsOf } from './testing/model-laboratory.ts';

const reliance = { by: 'pause', keepsData: true } as const;
const [kill, stop, power, pause] = [on('kill', 'n1'), on('stop', 'n1'), on('power', 'n3'), on('pause', 'n2')];
const dense: RunPlan = { ...densePlan([kill, stop], [power], [kill]), reliance };

function paused(atMs: number, forMs = 5): AddedFault {
  const times = { injectedNs: atMs * 1e6, startNs: atMs * 1e6, endNs: (atMs + forMs) * 1e6 };
  return { purpose: 'recovery', kind: 'pause', fault: pause, text: 'pause n2', ...times };
}

/** Its steps come at 1 s, 2 s and so on. */
function crashed(atMs: number, added: readonly AddedFault[], plan = dense): Failed {
  return { outcome: 'fails', plan, steps: stepsOf(plan), added, violation: { node: 'n2', atMs } } as Failed;
}

const hasPause = (plan: RunPlan): boolean =>
  plan.reliance?.isMuted !== true || faultsOf(plan).some(({ kind }) => kind === 'pause');

test('the longest of equal pauses becomes an episode between the others, and the plan ends at the violation', () => {
  const plan = withAddedSteps(crashed(3700, [paused(2600), paused(2700, 250), paused(3600)]));
  expect(faultsOf(plan)).toEqual([kill, stop, pause, power, pause]);
  expect(plan.schedule.steps[2]).toMatchObject({ isOpening: true, healAfterMs: 250 });
  expect(plan).toMatchObject({ reliance: { isMuted: true }, faultKinds: expect.arrayContaining(['pause']) });
});

test('in a schedule of windows, a pause becomes a window after the last heal', () => {
  const window = { atMs: 1000, healAfterMs: 500, plan: { on: 'nodes', target: null, fault: kill } } as const;
  const windows = { ...dense, nemesisIntervalMs: 1000, schedule: scheduleOf([window]) };
  const { schedule, timeLimitMs } = withAddedSteps(crashed(9000, [paused(1600, 3000)], windows));
  expect(schedule).toMatchObject({ kind: 'windows', steps: [window, { atMs: 2000, healAfterMs: 3000 }] });
  expect(timeLimitMs).toBeGreaterThan(5000);
});

test('a failure that needs a pause gets it as a step', async () => {
  const lab = modelLaboratory((plan) => (hasPause(plan) ? 'fails' : 'passes'));
  const needed = await neededFaults([crashed(2700, [paused(2600)])], lab);
  expect(needed?.asSteps && faultsOf(needed.asSteps.plan)).toEqual([kill, stop, pause]);
});

test('a failure that needs no pause costs one experiment, and none if it has also come before any pause', async () => {
  const lab = modelLaboratory(() => 'fails');
  expect(await neededFaults([crashed(2700, [paused(2600)]), crashed(1200, [])], lab)).toBeNull();
  expect(lab.plans).toHaveLength(0);
  expect(await neededFaults([crashed(2700, [paused(2600)])], lab)).toBeNull();
  expect(lab.plans).toHaveLength(1);
});

test('a pause that has only shifted the timing becomes no step', async () => {
  const lab = modelLaboratory(() => 'passes');
  expect(await neededFaults([crashed(2700, [paused(2600)])], lab)).toMatchObject({ asSteps: null });
});

test('a pause also becomes a step if the run has another violation without it', async () => {
  const lab = modelLaboratory((plan) => (hasPause(plan) ? 'fails' : 'open'));
  expect((await neededFaults([crashed(2700, [paused(2600)])], lab))?.asSteps).toMatchObject({ outcome: 'fails' });
});

test('a pause is the first suspect only if no step came between it and the crash', () => {
  expect(followsAddedFault(crashed(2700, [paused(2600)]))).toBe(true);
  expect(followsAddedFault(crashed(3200, [paused(2600)]))).toBe(false);
});
