import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { BlockedAttempt, Exit } from '#interfaces';
import { discountBlocked } from './discount-blocked.ts';
import { finalVerdict } from './final-verdict.ts';
import { reasonIdOf } from './rules.ts';
import type { RunFacts } from './run-facts.ts';
import { factsOfAGoodRun } from './testing/facts-of-a-good-run.ts';
import { findings } from './verdict-table.ts';

const ofApi: readonly BlockedAttempt[] = [{ service: 'api', target: 'pay.example.com' }];

const exitOf = (node: string, logTail: string, exit: Exit = { code: 1 }): Partial<RunFacts> => ({
  isExitViolation: true,
  unexpectedExits: [{ node, exit, status: 'ended', logTail }],
});

/** The verdict, or the reason for `unknown`. */
function outcome(given: Partial<RunFacts>, attempts = ofApi, ops: readonly Partial<Op>[] = []): string | undefined {
  const seen = factsOfAGoodRun(given);
  const { facts, found } = discountBlocked({ facts: seen, found: findings(seen) }, attempts, {
    ops: ops as readonly Op[],
    nodes: ['api', 'db'],
  });
  const verdict = finalVerdict(facts, found);
  const first = found.find((one) => one.verdict === 'unknown');
  return verdict === 'unknown' && first !== undefined ? reasonIdOf(first) : verdict;
}

test.each([
  'Error: getaddrinfo ENOTFOUND pay.example.com',
  'socket.gaierror: [Errno -2] Name or service not known',
  '',
])('a node that gives up after a blocked attempt is not accused: "%s"', (log) => {
  expect(outcome(exitOf('api', log))).toBe('closedNetwork');
  expect(outcome(exitOf('api', log), [])).toBe('invalid');
});

test.each<[string, Partial<RunFacts>]>([
  ['a crash with another error', exitOf('api', 'panic: index out of range')],
  ['a crash about a refused connection', exitOf('api', 'ConnectionRefusedError: [Errno 111] Connection refused')],
  ['a crash about a peer', exitOf('api', 'panic: heartbeat to db timed out')],
  ['a fatal signal', exitOf('api', '', { signal: 'SIGSEGV' })],
  ['the exit of another node', exitOf('db', '')],
  [
    'lost data',
    { verdicts: [{ checker: 'set', verdict: { kind: 'invalid', evidence: ['pay.example.com is lost'] } }] },
  ],
  ['an outage of a system that has worked', { final: { wanted: 3, ok: 0, waitedMs: 30_000 } }],
])('%s stays a violation', (_, facts) => expect(outcome(facts)).toBe('invalid'));

test('a crash about a host without a name is a violation only after a fault', () => {
  const after = (ops: readonly Partial<Op>[]): string | undefined =>
    outcome(exitOf('api', 'Error: No route to host'), [{ service: 'api', target: null }], ops);
  expect([after([]), after([{ process: 'nemesis', timeNs: 0 }])]).toEqual(['closedNetwork', 'invalid']);
});

test('an attempt that explains nothing is a note', () => {
  const { found } = discountBlocked({ facts: factsOfAGoodRun({}), found: [] }, ofApi, { ops: [], nodes: [] });
  expect(found).toMatchObject([
    { verdict: 'valid', sentence: expect.stringContaining('api tried to reach pay.example.com') },
  ]);
});

test('a run in which nothing works names the closed network, and a good one stays valid', () => {
  const ops = [{ process: 0, f: 'write', type: 'info' }] as const;
  const failing = { ops: { ...factsOfAGoodRun({}).ops, ok: 0 } };
  expect([outcome(failing, ofApi, ops), outcome(failing, [], ops)]).toEqual(['closedNetwork', 'noSuccess']);
  expect(outcome({}, ofApi, ops)).toBe('valid');
});

test.each([
  ['at its restart, without a word', 50, '', 'invalid'],
  ['as late as its first life was ended', 2000, '', 'closedNetwork'],
  ['with last words about that host', 50, 'cannot resolve pay.example.com', 'closedNetwork'],
])('a node that has survived a lookup for two seconds, and then exits %s', (_, lifeMs, logTail, expected) => {
  const exit = { node: 'api', exit: { code: 1 }, status: 'ended', logTail, lifeMs, atNs: 9e9 };
  const attempts = [{ service: 'api', target: 'pay.example.com', firstAtMs: -100 }];
  const ops = [{ process: 'nemesis', timeNs: 1.9e9 }] as const;
  expect(outcome({ isExitViolation: true, unexpectedExits: [exit] }, attempts, ops)).toBe(expected);
});
