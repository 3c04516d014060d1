import { expect, test } from 'vitest';
import { runLine } from './run-benchmark.ts';

test('the rates cover the time between the first and the last reading', () => {
  const first = { operations: 500, wallMs: 1_000, cpuMs: 500 };
  const last = { operations: 40_500, wallMs: 3_000, cpuMs: 2_100 };
  expect(runLine('HTTP', [first, first, last]).split(/\s+/)).toEqual(['HTTP', '40500', '20000', '40']);
  expect(runLine('HTTP', [first])).toContain('too few operations');
});
