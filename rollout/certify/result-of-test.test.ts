import { expect, test } from 'vitest';
import type { CommandResult } from '#harness/run';
import { isCutShort } from './result-of-test.ts';

function run(verdict: string, facts: object = {}): CommandResult {
  const results = { verdict, facts: { isInterrupted: true, unexpectedExits: [], ...facts } };
  return { kind: 'run', results } as unknown as CommandResult;
}

const notReady: CommandResult = { kind: 'error', sentence: 'n2 was not ready within 2000 ms' };

test.each([
  ['a run without a verdict', run('unknown'), true],
  ['a start that did not end', notReady, true],
  ['a violation', run('invalid'), false],
  ['the exit of a node', run('unknown', { unexpectedExits: [{ node: 'n2' }] }), false],
  ['a run that had reached its end', run('unknown', { isInterrupted: false }), false],
])('at the time limit, only what was cut short is left out: %s', (_, result, expected) => {
  expect([isCutShort(result, true), isCutShort(result, false)]).toEqual([expected, false]);
});
