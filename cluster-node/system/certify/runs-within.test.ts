import { expect, test } from 'vitest';
import { runsWithin } from './runs-within.ts';

/**
 * The workload durations of the runs that fit in `leftMs`, and the remaining time. Each run takes `besideMs` in addition to its workload.
 */
async function workloads(leftMs: number, besideMs: number): Promise<readonly [readonly number[], number]> {
  let left = leftMs;
  const run = async (forSeconds: number): Promise<number> => {
    left -= forSeconds * 1000 + besideMs;
    return forSeconds;
  };
  return [await runsWithin({ leftMs: () => left, aroundMs: 25_000, run }), left];
}

test('runs fill the remaining time if each takes as long as expected', async () => {
  expect(await workloads(300_000, 25_000)).toEqual([[60, 60, 60, 20], 0]);
  expect(await workloads(130_000, 25_000)).toEqual([[60, 20], 0]);
  expect(await workloads(34_999, 25_000)).toEqual([[], 34_999]);
});

test('a run that took longer shortens the next ones', async () => {
  expect(await workloads(200_000, 50_000)).toEqual([[60, 40], 0]);
});

test('the number of runs does not exceed the maximum', async () => {
  const run = (forSeconds: number): Promise<number> => Promise.resolve(forSeconds);
  expect(await runsWithin({ leftMs: () => 1_000_000, aroundMs: 0, runsMax: 1, run })).toEqual([60]);
});
