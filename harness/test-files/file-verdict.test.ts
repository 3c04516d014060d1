import { expect, test } from 'vitest';
import { doubtAbout, neededRuns } from './file-verdict.ts';

const file = { steps: [{ fault: 'pause' }, { fault: 'kill' }], failed: { failed: 5, runs: 5 } };
const attempt = {
  verdict: 'valid',
  sentence: 'nobody is served',
  fingerprint: null,
  directory: null,
  tookMs: 0,
} as const;
const good = { attempt, misses: [null, null], blind: new Map<string, string>() };
const missed = { ...good, misses: [null, { of: 'fault', why: 'no call' }] } as const;
const unknown = { ...good, attempt: { ...attempt, verdict: 'unknown' } } as const;
const blind = { ...good, blind: new Map([['check:terms', 'no term was seen']]) };

test('a rarer failure needs more runs', () => {
  expect([8, 4, 1].map((failed) => neededRuns({ failed, runs: 8 }))).toEqual([3, 11, 77]);
});

test.each([
  [[good, good], undefined],
  [[good, missed, good], undefined],
  [[], 'it was stopped after 0 of 2 runs'],
  [[good, missed], 'step 2 (kill) took no effect in 1 of 2 runs: no call'],
  [[good, unknown, unknown, good], '2 of 4 runs ended unknown: nobody is served'],
  [[blind, blind], 'no term was seen'],
])('runs without a violation pass only if they prove enough (%#)', (runs, sentence) => {
  expect(doubtAbout(file, runs, 2)?.sentence).toBe(sentence);
});
