import { join } from 'node:path';
import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { ballotproof } from './testing/ballotproof.ts';

/** Options with which each workload fails. Runs of `register` and `append` are shrunk to scenarios instead. */
const failing: Readonly<Record<string, string>> = {
  counter: '--mutant repeated-add',
  'unique-ids': '--mutant overflow',
  monotonic: '--mutant overflow',
  bank: '--mutant no-rollback',
  'rw-register': '--mutant half-commit',
  lock: '--mutant no-conditions',
  set: '--mutant short-lists',
  queue: '--mutant short-lists',
};

test('a failing simulated run of each workload is shrunk, and the printed command fails again', async ({ shell }) => {
  const store = ['--store', shell.storeDirectory];
  for (const [workload, bug] of Object.entries(failing)) {
    const options = `${bug} --environment sim --nemesis partition --nemesis-interval 4 --time-limit 4 --seed 1`;
    const run = await ballotproof(shell, ['run', workload, ...options.split(' '), ...store]);
    expect.soft(run.status, workload).toBe(1);
    const { status, stdout } = await ballotproof(shell, ['shrink', join(shell.storeDirectory, 'latest'), ...store]);
    expect.soft(status, `${workload}: ${stdout}`).toBe(1);
    const small = /^Repeat: npx ballotproof replay (.+)$/m.exec(stdout)?.[1] ?? '';
    expect.soft((await ballotproof(shell, ['replay', small])).status, `${workload}: ${stdout}`).toBe(1);
  }
});
