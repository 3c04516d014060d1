import { expect, test } from 'vitest';
import { ownRate, rateIfAsOften } from './file-rate.ts';

test.each([
  { failed: 2, runs: 2, outcomes: [true, true], rate: { failed: 2, runs: 2 } },
  { failed: 2, runs: 2, outcomes: [false], rate: null },
  { failed: 2, runs: 2, outcomes: [true, null], rate: null },
  { failed: 1, runs: 3, outcomes: [false, true, true], rate: { failed: 2, runs: 3 } },
  { failed: 1, runs: 3, outcomes: [false, false, false], rate: null },
  { failed: 1, runs: 8, outcomes: [], rate: null },
])('after $failed of $runs, the round runs $outcomes give the rate $rate', async ({ outcomes, rate, ...wanted }) => {
  const seeds: number[] = [];
  const found = await rateIfAsOften(wanted, async (seed) => outcomes[seeds.push(seed) - 1] ?? null);
  expect([found, seeds.length]).toEqual([rate, outcomes.length]);
});

test.each([
  [[true, true], { failed: 2, runs: 2 }],
  [[false, true, false, false, true], { failed: 2, runs: 5 }],
  [[false, false, true, false, false, false], { failed: 1, runs: 6 }],
  [[false, false, false, false, false, false], null],
  [[false, false, null], { failed: 2, runs: 4 }],
])('a file whose runs fail as %j does not keep the 2 of 2 of its explanation unseen', async (outcomes, rate) => {
  const seeds: number[] = [];
  const found = await ownRate({ failed: 2, runs: 2 }, async (seed) => outcomes[seeds.push(seed) - 1] ?? null);
  expect([found, seeds.length]).toEqual([rate, outcomes.length]);
});

test.each([
  [[false, true], { failed: 3, runs: 6 }],
  [[false, null], { failed: 2, runs: 5 }],
  [[false, false, false, false, false, false], { failed: 2, runs: 10 }],
])('the file of a rare failure runs until it fails once: %j', async (outcomes, rate) => {
  const seeds: number[] = [];
  const found = await ownRate({ failed: 2, runs: 4 }, async (seed) => outcomes[seeds.push(seed) - 1] ?? null);
  expect([found, seeds.length]).toEqual([rate, outcomes.length]);
});
