import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { openLaptop } from './testing/laptop.ts';

test('a user tests a quorum setting in Docker', { tags: ['root', 'docker'] }, async ({ shell }) => {
  const laptop = await openLaptop(shell);
  const certify = 'npx ballotproof quorum certify 3/2/2 --system ./flexible-paxos.yaml --time-limit 60s --seed 1';
  const { stdout } = await laptop.run(certify, 0, 2);
  expect(stdout).toMatch(/^NO/);
});
