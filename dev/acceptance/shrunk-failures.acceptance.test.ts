import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { shrinkRun } from './testing/shrink-run.ts';

/** Bugs 2, 8, 16, 18 and 20 of docs/paxos/protocol-bugs.md. */
const typical = [
  'unsynced-vote',
  'highest-round-without-o4',
  'fast-too-small',
  'recovery-too-small',
  'recovery-in-same-round',
];
const withinMs = 120_000;

test('failing runs of five mutants shrink to at most 12 operations and 6 faults or messages, in 2 minutes each', async ({
  shell,
}) => {
  for (const mutant of typical) {
    const { isSmall, words, durationMs } = await shrinkRun(shell, '1', '--mutant', mutant, '--operations', '200');
    expect.soft(isSmall, `${mutant}: ${words}`).toBe(true);
    expect.soft(durationMs, mutant).toBeLessThan(withinMs);
  }
});
