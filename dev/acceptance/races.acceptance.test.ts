import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { unwrapped } from '#foundation';
import { test } from './testing/acceptance-test.ts';
import { type ProgramResult, projectDirectory, type Shell } from './testing/shell.ts';

/** Builds the example, and simulates it with this command. */
function simulateExample(shell: Shell, words: string, ...flags: readonly string[]): Promise<ProgramResult> {
  const cwd = shell.directory;
  for (const name of ['buffered-kv', 'buffered-kv.yaml'])
    cpSync(join(projectDirectory, 'examples/systems', name), join(cwd, name), { recursive: true });
  execFileSync('cc', ['-g', '-pthread', ...flags, '-o', 'buffered-kv/server', 'buffered-kv/server.c'], { cwd });
  const command = `${words} --system ./buffered-kv.yaml --environment sim --seed 1`.split(' ');
  return shell.run([process.execPath, join(projectDirectory, 'bin/ballotproof.mjs'), ...command], { cwd });
}

test('a hunt without options finds the race of the example, and names both functions', async ({ shell }) => {
  const { status, stdout } = await simulateExample(shell, 'hunt --seeds 12');
  expect([status, stdout]).toEqual([
    1,
    expect.stringMatching(/^Trigger: +a thread of n1 is delayed in flush \(server\.c:/m),
  ]);
  expect(unwrapped(stdout)).toMatch(/Meanwhile .*\bget \(server\.c:/);
});

test('the correct form is valid in a hunt that holds threads', async ({ shell }) => {
  const { status, stdout, stderr } = await simulateExample(shell, 'hunt --seeds 8 --set unlock=late');
  expect([status, stdout], stderr).toEqual([0, expect.stringContaining('Races, with thread delays in')]);
  expect(stderr).not.toContain('no more runs look for races');
});

test('ThreadSanitizer reports nothing in the correct form while its threads are held', async ({ shell }) => {
  const run = 'run register --set unlock=late --nemesis none --races all --rate 100 --time-limit 3';
  const { status, stdout } = await simulateExample(shell, run, '-fsanitize=thread');
  expect(status, stdout).toBe(0);
});
