import { expect, test } from 'vitest';
import type { CallRule, SystemCall } from '#interfaces';
import { CallMatcher } from './call-matcher.ts';

const rule: CallRule = { call: 'write', files: null, nth: 1, delayMs: 0, outcome: 'EIO' };
const write = (path: string): SystemCall => ({ kinds: ['write'], name: 'write', path, isLog: path === 'node.log' });

test.each<[string | null, string, boolean]>([
  [null, 'data/journal', true],
  [null, '/var/lib/etcd/db', true],
  [null, 'node.log', false],
  [null, 'socket:[7]', false],
  [null, 'pipe:[7]', false],
  [null, 'anon_inode:[eventfd]', false],
  [null, '/dev/null', false],
  ['node.log', 'node.log', true],
  ['*.jsonl', 'assertions/sdk.jsonl', false],
  [null, '/ballotproof-assertions/local.jsonl', false],
  [null, 'data/assertions/1', true],
  ['socket:*', 'socket:[7]', true],
  ['wal', '/var/lib/wal/0.log', true],
  ['wal/', '/var/lib/wal/0.log', true],
  ['wal', '/var/lib/0.wal', false],
  ['*.wal', '/var/lib/0.wal', true],
  ['*.wal', '/var/lib/0xwal', false],
  ['var/*.wal', '/var/lib/0.wal', false],
  ['/var/lib', '/var/lib/0.wal', true],
  ['/lib', '/var/lib/0.wal', false],
  ['(a', 'data/(a', true],
])('the pattern %s and the path %s match: %s', (files, path, isMatch) => {
  expect(new CallMatcher([{ ...rule, files }]).ruleFor(write(path)) !== null).toBe(isMatch);
});

test('a rename matches by its old and by its new name', () => {
  const rename: SystemCall = { kinds: ['rename'], name: 'rename', path: 'old', to: 'new', isLog: false };
  const isMatch = (files: string): boolean =>
    new CallMatcher([{ ...rule, call: 'rename', files }]).ruleFor(rename) !== null;
  expect(['old', 'new', 'other'].map(isMatch)).toEqual([true, true, false]);
});

test('each rule counts only its own calls, and the first rule that has reached its count wins', () => {
  const third: CallRule = { ...rule, files: 'a', nth: 3, outcome: 'halt-before' };
  const matcher = new CallMatcher([third, rule]);
  const calls = [write('a'), write('b'), { ...write('a'), kinds: ['sync' as const] }, write('a'), write('a')];
  expect(calls.map((call) => matcher.ruleFor(call))).toEqual([rule, rule, null, rule, third]);
});
