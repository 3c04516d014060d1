import { expect, test } from 'vitest';
import { firstWhere } from './first-where.ts';

test.each([
  [0, 2],
  [2, 2],
  [5, 5],
  [8, 8],
  [9, 9],
  [20, 9],
])('from 2 until 9, a condition that holds from %i on is found at %i', (least, found) => {
  expect(firstWhere(2, 9, (at) => at >= least)).toBe(found);
});

test('an empty range gives its end', () => {
  expect(firstWhere(3, 3, () => true)).toBe(3);
});
