import { expect } from 'vitest';
import { isShort } from './acceptance-test.ts';
import { ballotproof, expectResults, runRegister } from './ballotproof.ts';
import type { Shell } from './shell.ts';

/** Checks that replaying the recorded inputs of each node reproduces its behavior bit for bit. */
export async function expectReplayedRuns(shell: Shell, environment: string): Promise<void> {
  for (let seed = 1; seed <= (isShort ? 2 : 10); seed += 1) {
    const torture = `--nodes 3 --nemesis kill,pause,partition --nemesis-interval 3 --time-limit 10 --seed ${seed}`;
    const { directory } = expectResults(await runRegister(shell, torture, environment));
    const { status, stdout } = await ballotproof(shell, ['replay', directory]);
    expect.soft(status, stdout).toBe(0);
  }
}
