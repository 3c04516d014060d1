import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { programs, python, simulate } from './testing/simulate.ts';

/**
 * Each makes random calls from the seed in its argument, and prints a line with the result of each. It may use the folder `data`. It
 * prints only what Linux promises, so nothing that depends on timing or on the file system.
 */
const sequences = readdirSync(programs).filter((file) => file.endsWith('_sequences.py'));
const seed = 1;

describe('a program sees the same in the simulator and on Linux', { tags: ['simulator', 'python3'] }, () => {
  test.each(sequences)('%s', async (program) => {
    const native = (await runNatively(program)).split('\n');
    using run = await simulate(program, { seed, args: [String(seed)] });
    const simulated = (run.logs[0] ?? '').trimEnd().split('\n');
    const first = native.findIndex((line, index) => line !== simulated[index]);
    const upToDifference = (lines: readonly string[]): readonly string[] =>
      first < 0 ? lines : lines.slice(Math.max(0, first - 20), first + 1);
    expect(upToDifference(simulated), JSON.stringify(run.end.reason)).toEqual(upToDifference(native));
    expect(run.end.reason).toEqual({ kind: 'exited', exit: { code: 0 } });
    expect(native.length).toBeGreaterThan(100);
  });

  test('when ext4 fills, and when a write-back fails', { tags: ['root', 'disks'] }, async () => {
    const native = await runNatively('disk_errors.py', ['unshare', '--mount']);
    using run = await simulate('disk_errors.py');
    expect(run.logs[0]?.trimEnd()).toBe(native);
    expect(native).toMatch(/^appends: 700 396 ENOSPC$.*^the writer: \[True, False\]$/ms);
  });
});

async function runNatively(program: string, wrapper: readonly string[] = []): Promise<string> {
  const cwd = testFolder('ballotproof-native-');
  mkdirSync(join(cwd, 'data'));
  const [file, ...args] = [...wrapper, python(), '-S', '-B', join(programs, program), String(seed)];
  return (await execa(file, args, { cwd, timeout: 300_000 })).stdout;
}
