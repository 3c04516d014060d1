import { expect, test } from 'vitest';
import { markup, oneScreen } from '#foundation';
import type { NamedRule } from '../rules/named-rules.ts';
import { answerOf, type Trial } from './certificate.ts';
import { failedRules, failedRulesParts, failedRulesSection } from './failed-rules.ts';
import { sizes } from './testing/sizes.ts';

const failed: Trial = {
  what: 'drawn message schedules',
  command: '',
  verdict: 'invalid',
  sentence: 'A write is lost.',
};
const rules: readonly NamedRule[] = ['a', 'b', 'c', 'd'].map((id) => ({
  id,
  words: `Rule ${id}.`,
  isBroken: id === 'a',
  reasons: [id === 'a' ? 'The claims show <it>.' : 'The message schedule has it.'],
}));

test('the first line names three rules, and tells broken ones from suspects', () => {
  const rest = {
    safety: 'safe',
    objection: null,
    isNotForRaft: false,
    change: null,
    isInterrupted: false,
    passedText: '',
  } as const;
  const answer = answerOf({ ...rest, trials: [failed], failedRules: rules, proofs: { wanted: [], shown: [] } }, null);
  expect(answer.reason).toBe(
    'a test failed (drawn message schedules): A write is lost. Broken rule: a. Suspected rules: b, c',
  );
});

test('the terminal explains the first rules, and the page all of them', () => {
  expect(
    oneScreen([failedRulesParts(rules)])
      .trimEnd()
      .split('\n'),
  ).toEqual([
    'Broken:     a: Rule a. The claims show <it>.',
    'Suspected:  b: Rule b. The message schedule has it.',
    '            c: Rule c. The message schedule has it. (and 1 more)',
    'Note:       A suspected rule need not be broken. The mistake may be elsewhere.',
  ]);
  expect(markup`${failedRulesSection(rules)}`.text).toMatch(/Broken rules.*Rule a.*&lt;it.*Suspected rules.*Rule d/s);
});

test('a failed test without a run names no rule, and says so', async () => {
  const request = { candidate: sizes('3/2/2'), reduced: null, say: () => {} };
  expect(failedRulesParts(await failedRules([failed], request))).toEqual([
    { items: [expect.stringMatching(/^No rule of Paxos/)] },
  ]);
  expect(failedRulesParts(await failedRules([{ ...failed, verdict: 'valid' }], request))).toEqual([]);
});

test.each(['report', 'stuck'] as const)('a violation of the family %s is not about any rule', async (family) => {
  const violations = [{ kind: '', family, sentence: '', check: '', place: null, atMs: null }];
  const request = { candidate: sizes('3/2/2'), reduced: null, say: () => {} };
  expect(await failedRules([{ ...failed, violations }], request)).toBeNull();
});
