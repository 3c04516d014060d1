import { expect, test } from 'vitest';
import { startReport } from './start-benchmark.ts';

test('startup times are compared by median, and more than five times as long is too slow', () => {
  const base = { 'node -e 0': [40, 900, 41] };
  expect(startReport({ ...base, help: [82, 1, 5000] })).toEqual({
    lines: [
      'start of                            median ms    ratio',
      'node -e 0                                  41      1.0',
      'help                                       82      2.0',
    ],
    isFast: true,
  });
  expect(startReport({ ...base, help: [206, 206, 206] }).isFast).toBe(false);
});
