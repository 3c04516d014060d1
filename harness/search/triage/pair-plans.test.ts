import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import { scheduleOf } from '#nemesis';
import { violationOfKind } from '../../judge/failure/testing/violation-of-kind.ts';
import type { Failed } from '../explain/experimenter.ts';
import { pairPlans, wholePlan } from './pair-plans.ts';

const fields: Partial<RunPlan> = { seed: 1, schedule: scheduleOf([]), nemesisIntervalMs: 1000, declaredFaults: [] };
const plan = fields as RunPlan;

test('a failure without faults has one series, whose runs have new seeds and may excuse it', () => {
  const found: Partial<Failed> = { plan, steps: [], violation: { ...violationOfKind('lost'), atMs: 1000 } };
  const all = pairPlans(found as Failed, { canExplain: true });
  expect(all.map((one) => [one.mayExcuse, one.planOf(7, [])])).toMatchObject([[true, { seed: 7, isEdited: true }]]);
});

test('the steps after a cut cost nothing', () => {
  const costOf = (...steps: readonly object[]): number =>
    wholePlan({ ...plan, schedule: { kind: 'dense', when: 'any', steps } } as RunPlan, false).cost;
  expect(costOf({}, { isCut: true }, {})).toBe(costOf({}));
  expect(costOf({}, {}, {})).toBe(costOf({}) + 2);
});
