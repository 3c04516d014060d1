import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { compareRuns } from './compare-runs.ts';

/** Thirty seconds with a write every 100 ms. Each write takes `tookMs`. */
function run(tookMs: number): readonly Op[] {
  const ops = Array.from({ length: 300 }, (_, place): Op[] => {
    const timeNs = place * 1e8;
    const write = { process: place, f: 'write', key: 'x', value: place } as const;
    return [
      { ...write, index: 2 * place, type: 'invoke', timeNs },
      { ...write, index: 2 * place + 1, type: 'ok', timeNs: timeNs + (tookMs + (place % 3) / 10) * 1e6 },
    ];
  });
  return ops.flat();
}

test('two runs differ in a metric if their intervals do not overlap', () => {
  const compared = compareRuns(run(2), run(5));
  expect(compared.map(({ name, isDifferent }) => [name, isDifferent])).toEqual([
    ['operations without faults', false],
    ['latency of write', true],
  ]);
  expect(compared[1]).toMatchObject({ unit: 'ms', one: { median: 2.1 }, other: { median: 5.1 } });
  expect(compareRuns(run(2), run(2)).some(({ isDifferent }) => isDifferent)).toBe(false);
});
