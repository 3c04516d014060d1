import { expect, test } from 'vitest';
import { runLine } from './run-benchmark.ts';

test('the rate covers the time in which clients work, and the last columns the whole command', () => {
  const line = runLine({
    first: { operations: 0, wallMs: 1_000, cpuMs: 500 },
    last: { operations: 40_000, wallMs: 3_000, cpuMs: 2_100 },
    end: { operations: 40_500, wallMs: 5_500, cpuMs: 4_050 },
  });
  expect(line.trim().split(/\s+/)).toEqual(['40500', '20000', '40.0', '5.5', '100.0']);
});
