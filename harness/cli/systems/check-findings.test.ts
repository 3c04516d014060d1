import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { Completion } from '#ports';
import { cutFinding, operationFindings } from './check-findings.ts';

const op = (f: string, type: Op['type'], error?: string): Op => ({
  index: 0,
  process: 0,
  f,
  type,
  value: null,
  timeNs: 0,
  ...(error !== undefined && { error }),
});

test('a kind of operation that never succeeds is a problem, with its last error', () => {
  const failed = Array.from({ length: 5 }, () => op('cas', 'fail', 'no such command'));
  const ops = [op('read', 'invoke'), op('read', 'ok'), op('cas', 'invoke'), ...failed];
  expect(operationFindings(ops)).toEqual([
    { kind: 'problem', text: 'cas: none of 5 succeeded. The last error was: no such command' },
    { kind: 'ok', text: 'read: 1 of 1 succeeded' },
  ]);
});

test('a few failures prove nothing', () => {
  expect(operationFindings([op('cas', 'fail', 'another value')])).toMatchObject([{ kind: 'skipped' }]);
});

test('unknown outcomes without a fault are a problem', () => {
  expect(operationFindings([op('cas', 'ok'), op('cas', 'info', 'status 400')])).toMatchObject([
    { kind: 'problem', text: expect.stringMatching(/1 of 2 ended with an unknown outcome.*status 400/) },
  ]);
});

const unknown: Completion = { kind: 'indefinite', error: 'socket hang up', sent: true };

test.each([
  ['an unknown outcome after one arrival', 1, unknown, 'ok', 'arrived once'],
  ['a second arrival', 2, unknown, 'problem', 'silently retries'],
  ['success without an answer', 1, { kind: 'ok', value: 1 }, 'problem', 'success without an answer'],
  ['a definite failure', 1, { kind: 'rejected', error: 'lost' }, 'problem', 'definitely failed (lost)'],
] as const)('%s of a cut request', (_what, arrivals, completion, kind, text) => {
  expect(cutFinding({ arrivals, completion })).toEqual({ kind, text: expect.stringContaining(text) });
});

test('a client that goes elsewhere is not checked, and neither is a workload without values', () => {
  expect(cutFinding('unseen')).toMatchObject({ kind: 'skipped' });
  expect(cutFinding('no-value')).toBeNull();
});
