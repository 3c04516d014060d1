import { expect, test } from 'vitest';
import { firstSceneRuns, laterSceneRuns, sceneBudgetStarts, sceneCost } from './scene-runs.ts';

test.each([1, 3, 11])('windows that cost %i starts use up the budget', (work) => {
  const runs = [...firstSceneRuns, ...laterSceneRuns([{ start: 1, work }], 1)];
  const spent = runs.reduce((sum, windows) => sum + 1 + windows * work, 0);
  expect(Math.abs(spent - sceneBudgetStarts)).toBeLessThanOrEqual((1 + work) / 2);
});

test('no run follows first ones that have spent the budget', () => {
  expect(laterSceneRuns([{ start: 1, work: sceneBudgetStarts }], 1)).toEqual([]);
});

test('restarts of an interpreter are dear, whatever exactly it fills on this machine', () => {
  const costOf = (startBytes: number): number =>
    sceneCost({ calls: 0, operations: 0, nodes: 3, restarts: 9, startBytes }).work;
  expect(costOf(12e6)).toBe(costOf(17e6));
  expect(costOf(12e6)).toBeGreaterThan(costOf(2e5));
});
