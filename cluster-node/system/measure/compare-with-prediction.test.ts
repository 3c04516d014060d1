import { expect, test } from 'vitest';
import { comparisonTable } from '../../../rollout/measure/measure-results.ts';
import { compareWithPrediction } from './compare-with-prediction.ts';
import type { MeasuredPath } from './measure-availability.ts';

/** A path that is predicted to survive one kill, with its measured progress after one and after two kills. */
function measured(survived: boolean, beyond: boolean): MeasuredPath {
  const pathResult = (killed: readonly string[], progresses: boolean) => ({
    killed,
    progresses,
    decided: progresses ? 7 : 0,
    invoked: 9,
    sentence: `${progresses ? 7 : 0} of 9 operations decided in fast rounds`,
  });
  return {
    path: 'fast',
    survives: 1,
    leader: 'n3',
    results: { survived: pathResult(['n1'], survived), beyond: pathResult(['n1', 'n2'], beyond) },
    problem: null,
    attempts: 1,
    directory: '/runs/1',
  };
}

const unseen: MeasuredPath = { ...measured(true, false), results: null, problem: 'n3 does not lead.' };

test.each([
  { seen: [measured(true, false)], outcome: 'agrees' },
  { seen: [measured(false, false)], outcome: 'contradicted' },
  { seen: [measured(true, true)], outcome: 'contradicted' },
  { seen: [measured(true, false), unseen], outcome: 'unmeasured' },
  { seen: [measured(true, true), unseen], outcome: 'contradicted' },
  { seen: [], outcome: 'unmeasured' },
])('measurements are compared with predictions: $outcome', ({ seen, outcome }) => {
  expect(compareWithPrediction(seen).outcome).toBe(outcome);
});

test('the table shows the prediction and the measurement for each number of killed nodes', () => {
  const { rows } = compareWithPrediction([measured(true, true), unseen]);
  expect(comparisonTable(rows).map((line) => line.split(/ {2,}/))).toEqual([
    ['path', 'survives', 'killed', 'predicted', 'measured', 'agrees'],
    ['fast', '1', 'n1', 'progress', '7 of 9 operations decided in fast rounds', 'yes'],
    ['fast', '1', 'n1, n2', 'no progress', '7 of 9 operations decided in fast rounds', 'NO'],
    ['fast', '1', '-', 'progress', 'n3 does not lead.', '?'],
  ]);
});
