import { expect } from 'vitest';
import type { Exploration } from '#cluster-node/simulator';
import { isShort, test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';
import type { Shell } from './testing/shell.ts';

/** Quorum sizes, rounds, and crashes per node. */
const scopes = [
  '--nodes 4 --phase1 3 --classic 2 --fast 3 --rounds 2',
  '--nodes 3 --phase1 3 --classic 1 --fast 2 --rounds 3 --crashes 1',
  '--nodes 3 --phase1 2 --classic 2 --fast 3 --rounds 3 --crashes 1',
];

/** Mutants that each break one rule: of the disk, acceptors, coordinators, learners, picking or recovery. */
const broken = [
  'forgetful-promise',
  'unsynced-vote',
  'stale-accept',
  'double-vote',
  'one-empty-report-frees',
  'own-value-first',
  'phase1-too-small',
  'classic-too-small',
  'fast-counted-as-classic',
  'learner-ignores-value',
  'recovery-too-small',
  'forgotten-instance-promise',
];

test('three small clusters are explored completely without a violation', async ({ shell }) => {
  for (const options of isShort ? scopes.slice(0, 1) : scopes) await expectExploration(shell, options, 'complete', 0);
});

test('exploring small clusters of broken nodes finds a violation', async ({ shell }) => {
  for (const name of isShort ? broken.slice(-1) : broken)
    await expectExploration(shell, `--mutant ${name} --rounds 2 --crashes 1`, 'violation', 1);
});

async function expectExploration(
  shell: Shell,
  options: string,
  end: Exploration['end'],
  status: number,
): Promise<void> {
  const explored = await ballotproof(shell, ['explore', ...options.split(' '), '--json']);
  const found = expectJson<Exploration>(explored);
  expect.soft([found.end, explored.status], found.violation?.message).toEqual([end, status]);
}
