import { expect, test } from 'vitest';
import { medianInterval } from './median-interval.ts';

const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => count - index);

test('the median is the middle value, or the mean of the two middle values', () => {
  expect(medianInterval([9, 100, 10]).median).toBe(10);
  expect(medianInterval([4, 1, 2, 30]).median).toBe(3);
});

test('the interval uses ranks from a binomial distribution', () => {
  // in 100 coin tosses, the number of heads is between 40 and 60 with probability 95 %
  expect(medianInterval(upTo(100))).toEqual({ median: 50.5, low: 41, high: 60 });
  expect(medianInterval(upTo(5))).toEqual({ median: 3, low: 1, high: 5 });
});

test('the magnitude of an outlier does not matter', () => {
  expect(medianInterval([...upTo(20), 1e9])).toEqual(medianInterval([...upTo(20), 21]));
});

test('an empty list has no median', () => {
  expect(medianInterval([])).toEqual({ median: Number.NaN, low: Number.NaN, high: Number.NaN });
});
