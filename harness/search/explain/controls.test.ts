import { expect, test } from 'vitest';
import { Controls } from './controls.ts';

test('a run with a part of the steps counts half, and one with any other step does not count', () => {
  const controls = new Controls();
  for (const live of [[], [1], [1, 2], [3]]) controls.add(live, 4);
  expect([controls.rounds([1, 2]), controls.withoutFault]).toEqual([6, 1]);
});

test.each([
  [{ failures: 2, rounds: 2 }, 5],
  [{ failures: 2, rounds: 12 }, 26],
  [{ failures: 0, rounds: 64 }, Number.POSITIVE_INFINITY],
])('the later the failures come, the more repetitions have to pass: %j', (measured, missing) => {
  expect(new Controls().missingRounds([1], measured)).toBe(missing);
});
