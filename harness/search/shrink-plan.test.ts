import { expect, test } from 'vitest';
import { shrunkPlanText } from './shrink-plan.ts';

function textOf(fromSentence: string, sentence: string): string {
  const tally = { tries: 1, same: 1, other: 0, valid: 0, unknown: 0 };
  const shrunk = { directory: 'small', sentence, command: 'replay', faults: [] };
  const sizes = { before: '9 s', after: '1 s', isComplete: true, runs: 3 };
  return shrunkPlanText({ version: 1, from: 'large', fromSentence, ...sizes, tally, shrunk });
}

test('the report has both names if the smaller run shows another anomaly', () => {
  const stale = 'Stale read on n1: r0 was 1.';
  expect(textOf(stale, 'Lost write: r0 was null.')).toContain('from "Stale read" to "Lost write"');
  expect(textOf(stale, 'Stale read on n2: r3 was 7.')).not.toContain('has changed');
});
