import { expect } from 'vitest';
import { longTest, test } from './testing/acceptance-test.ts';
import { expectResults, runRegister } from './testing/ballotproof.ts';
import { expectConvictions, TortureThreads } from './testing/torture-threads.ts';

/** Rows of docs/paxos/protocol-bugs.md: a lease without margin or on the wall clock, and one forgotten by a restart. */
const leaseRows = [46, 47];

test('broken leases are detected', async ({ shell }) => {
  await using threads = new TortureThreads(shell.signal);
  await expectConvictions(threads, leaseRows);
});

longTest('reads by lease are valid at clock rates from 0.9 to 1.1 and under pauses', async ({ shell }) => {
  for (const environment of ['process', 'docker']) {
    const options = '--reads lease --nemesis clock:rate,pause --time-limit 300 --seed 7';
    const run = await runRegister(shell, options, environment);
    expect.soft(run.status, `${environment}: ${expectResults(run).sentence}`).toBe(0);
  }
});
