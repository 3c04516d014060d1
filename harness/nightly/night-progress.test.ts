import { expect, test } from 'vitest';
import { stepText, waitingTests } from './night-progress.ts';

const commands = ['run set --system=kv.yaml --nemesis kill', 'hunt --rate 2 --system /src/my/kv/system.yaml', 'hunt'];
const tests = commands.map((command) => ({ command, weight: 1 }));
const suite = { tests, controls: tests.slice(0, 1) };

test.each([
  ['test', commands[0], 'test 1 of 3: run set kv.yaml'],
  ['test', commands[1], 'test 2 of 3: hunt kv/system.yaml'],
  ['control', commands[0], 'canary 1 of 1: run set kv.yaml'],
  ['regression', 'retest store/nights/2027/bug-ab12.yaml --seeds 3', 'open bug: retest bug-ab12.yaml'],
] as const)('a %s is named by its place and its system: %s', (kind, command = '', text) => {
  expect(stepText({ kind, command, seed: 1 }, suite)).toBe(text);
});

test('a test waits until it has begun', () => {
  const step = { kind: 'test', command: 'hunt', seed: 1 } as const;
  expect(waitingTests(step, suite, new Set())).toEqual(['2 tests waiting']);
  expect(waitingTests({ ...step, kind: 'control' }, suite, new Set())).toEqual(['3 tests waiting']);
  expect(waitingTests(step, suite, new Set(commands.slice(0, 2)))).toEqual([]);
});
