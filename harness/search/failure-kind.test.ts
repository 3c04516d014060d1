import { expect, test } from 'vitest';
import { factsOfAGoodRun } from '../judge/testing/facts-of-a-good-run.ts';
import { failureKind, unknownKind } from './failure-kind.ts';

function crash(node: string, logTail: string): string {
  const unexpectedExits = [{ node, status: 'exited with status 2', exit: { code: 2 }, logTail }];
  return failureKind({ facts: factsOfAGoodRun({ isExitViolation: true, unexpectedExits }) });
}

function anomaly(code: string, sentence: string): string {
  const verdict = { kind: 'invalid', code, evidence: [sentence], anomaly: sentence } as const;
  return failureKind({ facts: factsOfAGoodRun({ verdicts: [{ checker: 'watch', verdict }] }) });
}

test('anomalies are told apart by their code', () => {
  expect(anomaly('gap', 'Missed event on n1')).toBe(anomaly('gap', 'An event was skipped'));
  expect(anomaly('gap', 'Missed event on n1')).not.toBe(anomaly('stalled', 'Missed event on n1'));
});

test('crashes are told apart by the words of their error line', () => {
  expect(crash('n1', '12:00:01 panic: tocommit(7) at 0xc0ffee')).toBe(
    crash('n2', '12:00:09 panic: tocommit(81) at 0x1f'),
  );
  expect(crash('n1', '{"level":"panic","msg":"no snapshot"}')).not.toBe(
    crash('n1', '{"level":"panic","msg":"short log"}'),
  );
});

test('an unknown run is named by the first rule that no other run can make up for', () => {
  const finding = { verdict: 'unknown', sentence: '', exitStatus: 2 } as const;
  const idle = { ...finding, row: 'an action that never succeeded', subject: 'fault:transfer' };
  expect(unknownKind({ findings: [idle, { ...finding, row: 'a log was not searched' }] })).toBe(
    'a log was not searched',
  );
  expect(unknownKind({ findings: [idle] })).toBe('');
});
