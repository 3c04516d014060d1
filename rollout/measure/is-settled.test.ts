import { expect, test } from 'vitest';
import { isSettled } from './is-settled.ts';

test.each([
  ['progress', false, true, true],
  ['progress', false, false, false],
  ['no progress', false, false, true],
  ['progress', null, true, false],
  ['progress', true, false, true],
] as const)('predicted: %s, agrees: %s, exact: %s, so the row stands: %s', (predicted, agrees, isExact, stands) => {
  expect(isSettled([{ killed: ['n1'], predicted, measured: '', agrees }], { isExact })).toBe(stands);
});
