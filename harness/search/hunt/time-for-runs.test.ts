import { expect, test } from 'vitest';
import { TimeForRuns } from './time-for-runs.ts';

test.each([
  ['ten cheap runs', [1, 1, 2], 10],
  ['an eighth for dear runs', [8, 8, 10], 40],
  ['a very long run and its twin', [1, 1, 25], 50],
  ['a fifth at most', [100], 64],
])('a hunt keeps back %s, unless it owes a fault', (_name, times, expected) => {
  const time = new TimeForRuns(320);
  for (const took of times) time.learn(took);
  expect([time.reserveMs(false), time.reserveMs(true)]).toEqual([expected, 0]);
});
