import { expect, test } from 'vitest';
import { isClientOutcome } from './client-outcome.ts';

test.each([
  [null],
  ['two'],
  [[]],
  [
    [
      ['append', 'x', 1],
      ['r', 'x', [1, 'two', true]],
      ['r', 'y', null],
      ['add', 'z', 3],
    ],
  ],
])('an ok response may have the value %j', (value) => {
  expect(isClientOutcome({ kind: 'ok', value })).toBe(true);
});

test.each([
  [{}],
  [['x']],
  [[['r', 'x']]],
  [[['r', 1, null]]],
  [[['r', 'x', [null]]]],
  [[['r', 'x', [[1]]]]],
  [[['r', 'x', {}]]],
  [[[1, 'x', 1]]],
])('an ok response cannot have the value %j', (value) => {
  expect(isClientOutcome({ kind: 'ok', value })).toBe(false);
});

test('every other response has a reason', () => {
  expect(isClientOutcome({ kind: 'rejected', reason: 'list-full', value: null })).toBe(true);
  expect([{ kind: 'rejected' }, { kind: 'done', reason: '' }, null, 'ok'].filter(isClientOutcome)).toEqual([]);
});
