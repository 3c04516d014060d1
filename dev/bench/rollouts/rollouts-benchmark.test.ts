import { expect, test } from 'vitest';
import { BenchUsageError } from '../options.ts';
import { parseRolloutsOptions, type Side } from './rollouts-options.ts';
import { answerOf, type CertifiedAnswer, rolloutsScore, type ScoredRow } from './rollouts-score.ts';

function rows(side: Side, answer: CertifiedAnswer, length = 1): readonly ScoredRow[] {
  return Array.from({ length }, () => ({ side, answer, cpuMs: 1000 }));
}

test('a twin has the change of its store, without the bug and without a false statement', () => {
  const { cases } = parseRolloutsOptions(['no-log', 'no-way-back', '--only', 'twins']);
  expect(cases.map(({ rollout }) => rollout)).toEqual([
    { definition: 'registers', bug: 'none', path: ['3/2/2', '4/3/3', '5/3/3'] },
    { definition: 'log', bug: 'none', path: ['5/3/3', '5/4/3'] },
  ]);
});

test.each(['nothing', '--only all', 'no-log --half held', '--write-only'])('%s is refused', (words) => {
  expect(() => parseRolloutsOptions(words.split(' '))).toThrow(BenchUsageError);
});

test('a crash with status 1 convicts no store', () => {
  expect(answerOf(1, 'DO NOT: a test failed')).toBe('DO NOT');
  expect(answerOf(1, 'Node.js v24')).toBe('FAILED');
});

test('one of eight flawed stores may lack evidence, but none may pass, and every twin has to', () => {
  const isGood = (...more: readonly (readonly ScoredRow[])[]): boolean =>
    rolloutsScore([...rows('flaw', 'DO NOT', 7), ...more.flat()]).isGood;
  expect(isGood(rows('flaw', 'NOT ENOUGH EVIDENCE'), rows('twin', 'NO OBJECTION FOUND'))).toBe(true);
  expect(isGood(rows('flaw', 'NOT ENOUGH EVIDENCE', 2))).toBe(false);
  expect(isGood(rows('flaw', 'NO OBJECTION FOUND'))).toBe(false);
  expect(isGood(rows('twin', 'NOT ENOUGH EVIDENCE'))).toBe(false);
});
