import { expect, test } from 'vitest';
import { amountIn, durationUnits } from './amount.ts';
import { durationMs } from './option-values.ts';

test.each([
  ['90s', 90_000],
  ['1.5 h', 5_400_000],
  ['0s', null],
  ['15', null],
  ['15d', null],
  ['-1s', null],
  ['1toString', null],
])('%s is %s ms', (text, ms) => {
  expect(amountIn(text, durationUnits)).toBe(ms);
});

test('an option with an invalid duration is rejected with examples', () => {
  expect(durationMs('--time-limit', '2m')).toBe(120_000);
  expect(() => durationMs('--time-limit', '2')).toThrow('--time-limit takes a time such as 90s, 15m or 2h, not "2".');
});
