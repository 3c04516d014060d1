import { expect, test } from 'vitest';
import { ddmin } from './ddmin.ts';

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, number) => number);

test.each([
  [100, [17]],
  [100, [3, 97]],
  [1000, [0, 1, 500, 998, 999]],
  [7, upTo(7)],
])('%i items are reduced to the required ones', (count, needed) => {
  expect(ddmin(upTo(count), (part) => needed.every((item) => part.includes(item)))).toEqual(needed);
});

test('the result is 1-minimal even if the failure is not monotonic', () => {
  const fails = (part: readonly number[]): boolean => part.length % 3 === 1 || (part.includes(5) && part.includes(6));
  const found = ddmin(upTo(40), fails);
  expect(fails(found)).toBe(true);
  for (const item of found) expect(found.length === 1 || !fails(found.filter((other) => other !== item))).toBe(true);
});

test('on timeout the best result so far is returned', () => {
  let asked = 0;
  const found = ddmin(
    upTo(64),
    (part) => {
      asked++;
      return part.includes(60);
    },
    () => asked >= 2,
  );
  expect(found).toEqual(upTo(64).slice(32));
});
