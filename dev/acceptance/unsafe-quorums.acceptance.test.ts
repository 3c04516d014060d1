import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { ballotproof } from './testing/ballotproof.ts';

const refusals = [
  { sizes: '--phase1 7 --classic 3 --fast 8', inequality: 'L + R > N: 7 + 3 = 10 is not > 10' },
  { sizes: '--phase1 8 --classic 3 --fast 6', inequality: 'L + 2F > 2N: 8 + 2*6 = 20 is not > 20' },
];

test('unsafe quorums are rejected with the inequality they violate', async ({ shell }) => {
  for (const { sizes, inequality } of refusals) {
    const options = ['--nodes', '10', ...sizes.split(' '), '--store', shell.storeDirectory];
    const { status, stderr } = await ballotproof(shell, ['run', 'register', ...options]);
    expect.soft(status).toBe(254);
    expect.soft(stderr).toContain(inequality);
    expect.soft(stderr, 'one line').not.toContain('\n');
  }
});
