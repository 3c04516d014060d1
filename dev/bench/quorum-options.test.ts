import { expect, test } from 'vitest';
import { BenchUsageError } from './options.ts';
import { parseQuorumBenchOptions } from './quorum-options.ts';

test('by default all three settings are measured', () => {
  const { settings, seconds, clients } = parseQuorumBenchOptions([]);
  expect(settings.map(({ nodes }) => nodes)).toEqual([3, 5, 10]);
  expect({ seconds, clients }).toEqual({ seconds: 5, clients: 8 });
});

test('settings are selected by node count', () => {
  expect(parseQuorumBenchOptions(['--nodes', '10', '--seconds', '2', '--clients', '1'])).toEqual({
    settings: [{ nodes: 10, sizes: { phase1: 8, classic: 3, fast: 7 } }],
    seconds: 2,
    clients: 1,
  });
});

test.each([[['--nodes', '4']], [['--seconds', '0']], [['--clients', '0']], [['--speed', '1']], [['node']]])(
  '%j is rejected',
  (argv) => {
    expect(() => parseQuorumBenchOptions(argv)).toThrow(BenchUsageError);
  },
);
