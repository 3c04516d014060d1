import { expect } from 'vitest';
import { isShort, observe, test } from './testing/acceptance-test.ts';
import { runRegister } from './testing/ballotproof.ts';
import type { Shell } from './testing/shell.ts';
import { shrinkRun } from './testing/shrink-run.ts';

/**
 * Bugs 8, 16, 18, 20 and 7 of docs/paxos/protocol-bugs.md, each with its quorums. Bug 2 is left out, because a kill does not undo writes
 * that reached the operating system.
 */
const broken = [
  '--mutant highest-round-without-o4 --nodes 4 --phase1 3 --classic 3 --fast 3',
  '--mutant fast-too-small --nodes 3 --phase1 2 --classic 2 --fast 3',
  '--mutant recovery-too-small --nodes 3 --phase1 3 --classic 1 --fast 2',
  '--mutant recovery-in-same-round --nodes 3 --phase1 3 --classic 1 --fast 2',
  '--mutant double-vote --nodes 3 --phase1 2 --classic 2 --fast 3',
];
const brokenInShort = 2;
const torture = '--on-broken-pick choose --nemesis-interval 5 --time-limit 20';
/** The maximum number of seeds to try until the bug is caught. */
const runsMax = 3;
const withinMs = 5 * 60_000;

test('four of five failing Docker runs of mutants shrink to at most 12 operations and 6 faults or messages, in 5 minutes each', async ({
  shell,
}) => {
  const [mutants, environment] = isShort ? [broken.slice(0, brokenInShort), 'process'] : [broken, 'docker'];
  let shrunk = 0;
  for (const mutant of mutants) if (await shrinksConviction(shell, mutant, environment)) shrunk += 1;
  expect(shrunk, `of ${mutants.length} convictions`).toBeGreaterThanOrEqual(
    Math.max(brokenInShort, mutants.length - 1),
  );
});

/** Whether a run catches the mutant and can be shrunk. */
async function shrinksConviction(shell: Shell, mutant: string, environment: string): Promise<boolean> {
  for (let seed = 1; seed <= runsMax; seed += 1) {
    const { status, results, stderr } = await runRegister(shell, `${mutant} ${torture} --seed ${seed}`, environment);
    observe(results?.sentence ?? stderr);
    if (status !== 1 || results === null) continue;
    const { isSmall, words, durationMs } = await shrinkRun(shell, results.directory, '--time-limit', '300');
    observe(`${words}, in ${Math.round(durationMs / 1_000)} s`);
    return isSmall && durationMs < withinMs;
  }
  return false;
}
