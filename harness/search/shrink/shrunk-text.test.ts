import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { expectOneScreen } from '../../../cli/testing/screen-limits.ts';
import { longExplained, longFunction, toldCrash } from '../../report/testing/long-failure.ts';
import type { ShrunkPlan } from './shrink-plan.ts';
import { shrunkPlanText } from './shrunk-text.ts';

const tally = { tries: 1, same: 1, other: 0, valid: 0, unknown: 0 };
const shrunk = { directory: 'small', sentence: 'r0 was null.', command: 'npx ballotproof replay link', faults: [] };

function textOf(changes: Partial<ShrunkPlan>): string {
  const sizes = { before: '9 s', after: '1 s', isComplete: true, runs: 3 };
  const text = shrunkPlanText(
    { version: 1, from: 'large', fromSentence: 'r0 was 1.', ...sizes, tally, shrunk, ...changes },
    { isExact: true, test: null },
  );
  expectOneScreen(text);
  return unwrapped(text);
}

test('the report has both names if the smaller run shows another anomaly', () => {
  expect(textOf({ anomalies: ['Stale read', 'Lost write'] })).toContain('from "Stale read" to "Lost write"');
  expect(textOf({})).not.toContain('has changed');
});

test('a long crash with many faults and other failures keeps its steps, its code and its command', () => {
  const faults = Array.from({ length: 30 }, (_, at) => ({
    window: at + 1,
    text: `crash before the write of data/journal in ${longFunction} < ${longFunction} < ${longFunction} (n1)`,
    isNeeded: false,
    without: tally,
  }));
  const other = { ...toldCrash, fingerprint: null, directory: 'tries/other', why: 'It may be another bug.' };
  const text = textOf({
    shrunk: { ...shrunk, ...toldCrash, faults },
    explanation: longExplained,
    otherFailures: [other, other, other],
    isComplete: false,
  });
  expect(text).toMatch(/^INVALID: .*only 32 bytes\n[^]*^Steps: +1\. Pause[^]*^Code: .*store.cc:57[^]*stopped early/m);
  expect(text).toMatch(/\(and \d+ more\)\nAlso: .*\n.*--json lists 2 more\.\nIts files: tries\/other\n/);
  expect(text).toMatch(/\nPage: \S*small\/report.html\nFiles: small\nReproduce: npx ballotproof replay link\n$/);
});

test('a violation that did not come back has a remedy', () => {
  expect(textOf({ shrunk: null, isComplete: false })).toMatch(/^UNKNOWN: .* in 3 runs\.\nTo do: +Raise --time-limit/);
});
