import { expect, test } from 'vitest';
import type { Failed } from '../explain/experimenter.ts';
import { violationOfKind } from '../failure/testing/violation-of-kind.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import { firstPairPlans, type PairPlan } from './pair-plans.ts';

/** For a run without faults that fails after one second. */
function plansOf(more: Partial<RunPlan> = {}): readonly PairPlan[] {
  const plan: Partial<RunPlan> = { seed: 1, schedule: [], nemesisIntervalMs: 1000, ...more };
  const violation = { ...violationOfKind('lost'), atMs: 1000 };
  const found: Partial<Failed> = { plan: plan as RunPlan, steps: [], violation };
  return firstPairPlans(found as Failed, { kind: 'none', untilMs: 1000 });
}

test('no options of run give the plans of a comparison, also if no step is cut off', () => {
  const plans = plansOf().flatMap(({ planOf, controls = [] }) => [planOf(2, null), ...controls]);
  expect(plans.map(({ isEdited }) => isEdited)).toEqual([true, true, true, true, true]);
});

test('a run with a branch gets no second one, which would lack its beginning', () => {
  expect(plansOf({ branch: { atMs: 500, seed: 2 } }).map(({ kind }) => kind)).toEqual(['short']);
});
