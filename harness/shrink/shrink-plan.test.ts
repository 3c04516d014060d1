import { expect, test } from 'vitest';
import { shrunkPlanText } from './shrink-plan.ts';

function textOf(anomalies?: readonly [string, string]): string {
  const tally = { tries: 1, same: 1, other: 0, valid: 0, unknown: 0 };
  const shrunk = { directory: 'small', sentence: 'r0 was null.', command: 'replay', faults: [] };
  const sizes = { before: '9 s', after: '1 s', isComplete: true, runs: 3 };
  return shrunkPlanText({
    version: 1,
    from: 'large',
    fromSentence: 'r0 was 1.',
    ...(anomalies && { anomalies }),
    ...sizes,
    tally,
    shrunk,
  });
}

test('the report has both names if the smaller run shows another anomaly', () => {
  expect(textOf(['Stale read', 'Lost write'])).toContain('from "Stale read" to "Lost write"');
  expect(textOf()).not.toContain('has changed');
});
