import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { judgeFinalCheck } from '#harness/judge';
import type { Completion } from '#interfaces';
import { cutFinding, finalCheckProblems, operationFindings } from './check-findings.ts';

const op = (f: string, type: Op['type'], error?: string): Op => ({
  index: 0,
  process: 0,
  f,
  type,
  value: null,
  timeNs: 0,
  ...(error !== undefined && { error }),
});

test('an operation type that never succeeds is reported as a problem, with its last error', () => {
  const failed = Array.from({ length: 5 }, () => op('cas', 'fail', 'no such command'));
  const ops = [op('read', 'invoke'), op('read', 'ok'), op('cas', 'invoke'), ...failed];
  expect(operationFindings(ops)).toEqual([
    { kind: 'problem', text: 'cas: none of 5 succeeded. The last error was: no such command' },
    { kind: 'ok', text: 'read: 1 of 1 succeeded' },
  ]);
});

test('a few failures are inconclusive', () => {
  expect(operationFindings([op('cas', 'fail', 'another value')])).toMatchObject([{ kind: 'skipped' }]);
});

test('unknown outcomes without a fault are a problem', () => {
  expect(operationFindings([op('cas', 'ok'), op('cas', 'info', 'status 400')])).toMatchObject([
    { kind: 'problem', text: expect.stringMatching(/1 of 2 ended with an unknown outcome.*status 400/) },
  ]);
});

test.each([
  [0, []],
  [2, [{ kind: 'problem', text: expect.stringMatching(/^eventually: the check itself failed.*no driver$/) }]],
])('the problems of an "eventually" that exits with status %i', (code, expected) => {
  const last = { exit: { code }, stdout: '', stderr: 'no driver' };
  const verdicts = judgeFinalCheck(
    { attempts: 1, waitedMs: 0, output: 'log', last, test: null },
    { ops: [], nodes: [] },
  );
  expect(finalCheckProblems({ verdicts })).toEqual(expected);
});

const unknown: Completion = { kind: 'indefinite', error: 'socket hang up', sent: true };

test.each([
  ['an unknown outcome after one arrival', 1, unknown, 'ok', 'arrived once'],
  ['a second arrival', 2, unknown, 'problem', 'silently retries'],
  ['success without a response', 1, { kind: 'ok', value: 1 }, 'problem', 'success without a response'],
  ['a definite failure', 1, { kind: 'rejected', error: 'lost' }, 'problem', 'definitely failed (lost)'],
] as const)('classifies %s when a request is cut off', (_what, arrivals, completion, kind, text) => {
  expect(cutFinding({ arrivals, completion })).toEqual({ kind, text: expect.stringContaining(text) });
});

test('the check is skipped if the client bypasses the proxy or the workload has no values', () => {
  expect(cutFinding('unseen')).toMatchObject({ kind: 'skipped' });
  expect(cutFinding('no-value')).toBeNull();
});
