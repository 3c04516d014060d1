import { expect, test } from 'vitest';
import { parseCheckerBenchOptions } from './checker-options.ts';
import { BenchUsageError } from './options.ts';

test('by default every history is checked five times, and the plain search gets two seconds', () => {
  expect(parseCheckerBenchOptions([])).toEqual({
    only: '',
    seed: 1,
    repetitions: 5,
    limitSeconds: 20,
    plainSeconds: 2,
    peers: [],
  });
});

test('the plain search can be skipped', () => {
  expect(parseCheckerBenchOptions(['--plain-limit', '0', '--only', 'C=30'])).toMatchObject({
    only: 'C=30',
    plainSeconds: 0,
  });
});

test.each([
  [['--seed', 'x']],
  [['--seed', '']],
  [['--repetitions', '0']],
  [['--limit', '0']],
  [['--speed', '1']],
  [['--peer', ' ']],
  [['node']],
])('%j is rejected', (argv) => {
  expect(() => parseCheckerBenchOptions(argv)).toThrow(BenchUsageError);
});
