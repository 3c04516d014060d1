import { expect, test } from 'vitest';
import { seededRng } from './seeded-rng.ts';

const draws = (rng = seededRng(7), count = 20): number[] => Array.from({ length: count }, () => rng.int(0, 1000));

test('the numbers depend only on the seed', () => {
  expect(draws(seededRng(7))).toEqual(draws(seededRng(7)));
  expect(draws(seededRng(7))).not.toEqual(draws(seededRng(8)));
});

test('a fork does not depend on draws by its parent or siblings', () => {
  const quiet = seededRng(7);
  const busy = seededRng(7);
  draws(busy);
  draws(busy.fork('ops'));
  expect(draws(busy.fork('schedule'))).toEqual(draws(quiet.fork('schedule')));
});

test('forks with different names draw different numbers', () => {
  const rng = seededRng(7);
  expect(draws(rng.fork('ops'))).not.toEqual(draws(rng.fork('schedule')));
});

test('integers cover the range including both ends, and fractions stay below 1', () => {
  const rng = seededRng(1);
  const seen = new Set(Array.from({ length: 200 }, () => rng.int(3, 5)));
  expect([...seen].sort((a, b) => a - b)).toEqual([3, 4, 5]);
  for (let draw = 0; draw < 200; draw++) {
    const fraction = rng.fraction();
    expect(fraction >= 0 && fraction < 1).toBe(true);
  }
});

test('shuffling keeps the members and does not change the original', () => {
  const items = [1, 2, 3, 4, 5, 6, 7, 8];
  const shuffled = seededRng(3).shuffled(items);
  expect(shuffled).not.toEqual(items);
  expect([...shuffled].sort((a, b) => a - b)).toEqual(items);
  expect(items).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
});

test('picking from an empty list is a programming error', () => {
  expect(() => seededRng(1).pick([])).toThrow('there is something to pick from');
});

test('a seed gives the same numbers in every version, so that stored runs can be repeated', () => {
  const rng = seededRng(7);
  const numbers = [rng.int(0, 1000), rng.int(-3, 3), rng.int(0, 2 ** 40), rng.fraction(), rng.fork('a').int(0, 99_999)];
  expect(numbers).toEqual([949, 3, 333_933_043_118, 0.5593332979751225, 57_190]);
});
