import { expect, test } from 'vitest';
import { factsOfAGoodRun } from '../../judge/testing/facts-of-a-good-run.ts';
import { expectation } from './expectation.ts';

const failed = { verdict: 'invalid', findings: [], facts: factsOfAGoodRun(), plan: { workload: 'register' } } as const;

test('a crash that only the log shows is not described as a stuck cluster', () => {
  const findings = [
    { row: 'a runtime error in a log', verdict: 'invalid', sentence: '', exitStatus: 1, lines: [4] },
  ] as const;
  expect(expectation({ ...failed, findings })).toMatch(/^No node reports a crash/);
});

test.each([
  ['ranges', /snapshot of its revision/],
  ['leases', /until its lease is revoked/],
])('the check %s has its promise', (checker, promise) => {
  const facts = factsOfAGoodRun({ verdicts: [{ checker, verdict: { kind: 'invalid', evidence: [] } }] });
  expect(expectation({ ...failed, facts })).toMatch(promise);
});
