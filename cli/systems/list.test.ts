import { expect, test } from 'vitest';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { expectShortLines } from '../testing/screen-limits.ts';

test.each(['systems', 'systems list'])('"%s" shows equal nodes and roles', async (command) => {
  const { stdout } = await callBallotproof(...command.split(' '));
  expectShortLines(stdout);
  expect(stdout).toMatch(/^etcd +3 nodes; register/m);
  expect(stdout).toMatch(/^patroni +roles: 1 etcd, 2 patroni; set; settings: sync=off$/m);
});
