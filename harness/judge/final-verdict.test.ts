import { expect, test } from 'vitest';
import type { VerdictKind } from '#checker';
import { finalVerdict } from './final-verdict.ts';
import type { RunFacts } from './run-facts.ts';
import { factsOfAGoodRun } from './testing/facts-of-a-good-run.ts';
import { findings, type RuleResult } from './verdict-table.ts';

const violated = { checker: 'agreement', verdict: { kind: 'invalid', evidence: ['two values'] } } as const;
const undecided = { checker: 'transactions', verdict: { kind: 'unknown', reasons: ['out of time'] } } as const;

function verdictOf(
  changes: Partial<RunFacts>,
  combine?: (found: readonly Pick<RuleResult, 'verdict'>[]) => VerdictKind,
) {
  const facts = factsOfAGoodRun(changes);
  return finalVerdict(facts, findings(facts), combine);
}

test('invalid outranks unknown, which outranks valid', () => {
  expect(verdictOf({ verdicts: [undecided, violated] })).toBe('invalid');
  expect(verdictOf({ verdicts: [undecided] })).toBe('unknown');
  expect(verdictOf({})).toBe('valid');
});

test('a verdict ranking that hides a worse verdict is a harness error', () => {
  expect(() => verdictOf({ verdicts: [undecided, violated] }, () => 'unknown')).toThrow(
    'a run with a violation is invalid',
  );
  expect(() => verdictOf({ alarms: [{ node: 'n1', message: 'stopped' }] }, () => 'valid')).toThrow('is invalid');
  expect(() => verdictOf({ verdicts: [undecided] }, () => 'valid')).toThrow('a run with an open question is not valid');
  expect(() => verdictOf({}, () => 'invalid')).toThrow('a verdict has a reason');
});
