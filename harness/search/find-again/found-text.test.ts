import { expect, test } from 'vitest';
import { runFiles } from '#harness/stored';
import { longExplained } from '../../report/testing/long-failure.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { foundText } from './found-text.ts';
import type { FoundAgain } from './replay-failure.ts';

const stored = { files: runFiles('store/register/first'), isSupervised: false } as RepeatableRun;
const advice = 'For a regression test: npx ballotproof export store/register/first --test FILE';

function textOf(fields: Partial<FoundAgain>, repeats: boolean | null = true): string {
  const sentence = 'Stale read on n1.';
  const found = {
    sentence,
    directory: 'store/register/local',
    environment: 'sim',
    plan: 'its faults',
    seed: 2,
    repeats,
  };
  const result = {
    verdict: 'invalid',
    sentence,
    storedSentence: sentence,
    difference: null,
    changed: [],
    obstacles: [],
  };
  return foundText({ ...result, found, explanation: longExplained, ...fields } as FoundAgain, stored);
}

test('an explained failure without a regression test names the command that writes one', () => {
  expect(textOf({})).toContain(advice);
});

test.each<[string, Partial<FoundAgain>, boolean | null]>([
  ['it has a test', { test: 'store/register/local/test.yaml' }, true],
  ['no test can be written', { whyNoTest: 'its system has no definition' }, true],
  ['it has no explanation', { explanation: undefined }, true],
  ['an interrupt has stopped the experiments', {}, null],
])('that command is not advised if %s', (_why, fields, repeats) => {
  expect(textOf(fields, repeats)).not.toContain('For a regression test');
});
