import { expect } from 'vitest';
import { observe, longTest as test } from './testing/acceptance-test.ts';
import { ballotproof } from './testing/ballotproof.ts';

const hunt = (reads: string): string[] =>
  `hunt --system etcd --workload register --set reads=${reads} --time-limit 15m --seed 1`.split(' ');

test('a hunt finds the stale read of etcd with serializable reads, without being told a fault', async ({ shell }) => {
  const { status, stdout } = await ballotproof(shell, [...hunt('serializable'), '--store', shell.storeDirectory]);
  observe(stdout);
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^INVALID: Stale read/)]);
});

test('a hunt finds nothing in etcd with linearizable reads in 15 minutes', async ({ shell }) => {
  const { status, stdout } = await ballotproof(shell, [...hunt('linearizable'), '--store', shell.storeDirectory]);
  observe(stdout);
  expect([status, stdout]).toEqual([0, expect.stringMatching(/^VALID: no violation/)]);
});
