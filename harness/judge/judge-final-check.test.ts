import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { CommandEnd, SeenFinalCheck } from '#interfaces';
import { judgeFinalCheck } from './judge-final-check.ts';

const ops = [0, 1, 2, 3].map(
  (index): Op => ({
    index,
    process: 0,
    type: index % 2 === 0 ? 'invoke' : index === 1 ? 'ok' : 'fail',
    f: 'pay',
    value: 1,
    timeNs: index * 1e9,
  }),
);
const ended = (last: Partial<CommandEnd> | null): SeenFinalCheck => ({
  attempts: 2,
  waitedMs: 1000,
  output: 'commands/2-eventually.log',
  test: null,
  last: last && { exit: { code: 1 }, stdout: 'order 7 is lost\n', stderr: '', ...last },
});
const verdicts = (seen?: SeenFinalCheck) => judgeFinalCheck(seen, { ops, nodes: ['db'] }).map(({ verdict }) => verdict);
const ofLines = (...lines: readonly string[]) => verdicts(ended({ stdout: lines.join('\n') }));
const traceback = 'Traceback (most recent call last):\n  File "a.py", line 3, in <module>\nStopIteration\n';

test.each<readonly [string, Partial<CommandEnd> | null]>([
  ['valid', { exit: { code: 0 } }],
  ['invalid', {}],
  ['invalid', { stderr: 'a.py:3: DeprecationWarning: this will be an error\n  import cgi\nchecked 9 orders\n' }],
  ['invalid', { stdout: 'error: order 7 did not reach the warehouse' }],
  ['invalid', { stdout: 'op 2: order 7 failed with ECONNREFUSED, but was shipped' }],
  ['valid', { exit: { code: 0 }, stderr: 'connection refused, trying again\nno error\n' }],
  ['invalid', { stdout: 'order 7 was shipped twice\n  at db (primary)\n  at 12:30' }],
  ['invalid', { stdout: 'order 7 timed out, and was shipped twice' }],
  ['invalid', { stdout: 'op 0: order 7 was given up after "connection refused"' }],
  ['invalid', { stderr: 'checked 9 orders, 1 error\n' }],
  ['unknown', { exit: { code: 0 }, stderr: traceback }],
  ['unknown', { exit: { code: 0 }, stdout: traceback }],
  ['unknown', { exit: { code: 0 }, stderr: '/bin/sh: 2: audit: not found\n' }],
  ['unknown', { stdout: 'op 0: order 7: <urlopen error [Errno 111] Connection refused>' }],
  ['unknown', { stdout: 'Remote end closed connection without response' }],
  ['unknown', { stdout: 'timed out' }],
  ['unknown', { stdout: 'HTTP Error 503: Service Unavailable' }],
  ['unknown', { stdout: 'psql: error: connection to server at "db", port 5432 failed: FATAL: starting up' }],
  ['unknown', { stdout: 'checking 9 orders', stderr: 'Get "http://db/orders": context deadline exceeded' }],
  ['unknown', { stderr: 'cat: warnings.txt: No such file or directory\n' }],
  ['unknown', { stdout: 'boom\n\tat shop.Audit.main(Audit.java:7)' }],
  ['unknown', { stdout: ' \n' }],
  ['unknown', { stderr: traceback }],
  ['unknown', { stdout: traceback }],
  ['unknown', { stderr: 'Error: boom\n    at file:///a.mjs:2:7\n\nNode.js v24.0.0\n' }],
  ['unknown', { stderr: "a.rb:2:in `<main>': boom\n" }],
  ['unknown', { stderr: 'cat: orders: No such file or directory\n' }],
  ['unknown', { stdout: '[Errno 111] Connection refused' }],
  ['unknown', { exit: { code: 2 } }],
  ['unknown', { exit: { signal: 'SIGSEGV' } }],
  ['unknown', null],
])('the verdict is %s after %j', (kind, last) => {
  expect(new Set(verdicts(ended(last)).map((one) => one.kind))).toEqual(new Set([kind]));
});

test('a check in Perl that lacks a module is quoted with the cause', () => {
  const stderr = "Can't locate Redis.pm in @INC at a.pl line 1.\nBEGIN failed--compilation aborted at a.pl line 1.\n";
  expect(verdicts(ended({ exit: { code: 2 }, stderr }))).toMatchObject([
    { reasons: [expect.stringContaining('Redis.pm')] },
  ]);
});

test.each([undefined, { skipped: 'the run was cut short' }])('a check without a result is no pass: %j', (seen) => {
  expect(verdicts(seen)).toMatchObject([{ kind: 'unknown' }]);
});

test.each([
  [1, 'order 0 was shipped 2 times', 'op 2: order 9 was shipped 3 times'],
  [1, 'seat "left" has the guests [0, 2]', 'seat "right" has the guests [4, 5, 6]'],
  [2, 'order 7 was shipped 0 times', 'order 7 was shipped 2 times'],
  [2, 'order 7: shipments=0', 'order 7: shipments=2'],
  [2, 'order 7 is lost', 'order 7 is unpaid'],
])('there are %i kinds in "%s" and "%s"', (count, one, other) => {
  expect(new Set([one, other].map((line) => ofLines(line)[0]?.code)).size).toBe(count);
});

test('many violations of one kind hide no other', () => {
  const known = Array.from({ length: 5000 }, (_, order) => `order ${order} is lost`);
  expect(ofLines(...known, 'order 1 is unpaid').map(({ code }) => code)).toEqual([
    'eventually: order is lost',
    'eventually: order is unpaid',
  ]);
});

test('the violation of the earliest operation comes first, and has its time', () => {
  expect(ofLines('order 5 is lost', 'op 2: order 6 is lost', 'op 0: order 7 is lost')).toMatchObject([
    { evidence: ['order 7 is lost', 'order 6 is lost', 'order 5 is lost'], namedOperations: [{ completeNs: 1e9 }] },
  ]);
  expect(ofLines('op 99: order 5 is lost')).toMatchObject([{ kind: 'invalid', namedOperations: [] }]);
});
