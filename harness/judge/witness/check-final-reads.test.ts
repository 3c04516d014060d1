import { expect, test } from 'vitest';
import { equalNodes } from '#nemesis';
import { bundledWorkloads } from '#workloads';
import { timedHistory } from '../testing/timed-history.ts';
import { checkFinalReadCount } from './check-final-reads.ts';

const ops = timedHistory(
  ['k0', 'k1'].map((key, at) => ({ at, key, f: 'write' })),
  [],
);
const check = (workload: string, wanted: number): readonly string[] =>
  checkFinalReadCount(ops, { workload, ...equalNodes(['n1']), concurrency: 1 }, { wanted, waitedMs: 0 });

test('a workload that the check has never heard of has to read each of its keys', () => {
  expect(check('new-workload', 2)).toEqual([]);
  expect(check('new-workload', 1)).toEqual([
    '2 final reads were needed (2 through each of 1 nodes), and 1 were planned',
  ]);
});

test.each(bundledWorkloads)(
  '$name: the count is checked, and state is kept if there is some to read',
  ({ name, finalReads, kept }) => {
    const wanted = finalReads?.(['k0', 'k1']).length ?? 0;
    expect(check(name, wanted)).toEqual([]);
    expect(check(name, wanted + 1)).not.toEqual([]);
    // The generators of these two leave old keys alone, and the final reads check them.
    expect(kept !== undefined || ['ranges', 'leases'].includes(name)).toBe(wanted > 0);
  },
);
