import { join } from 'node:path';
import { expect } from 'vitest';
import { observe } from './acceptance-test.ts';
import { projectDirectory, type Shell } from './shell.ts';

/** Runs a benchmark like `npm run bench -- NAME`, and returns its output. */
export async function benchmark(shell: Shell, ...arguments_: readonly string[]): Promise<string> {
  const program = join(projectDirectory, 'dev/bench/main.ts');
  const { status, stdout, stderr } = await shell.run([process.execPath, program, ...arguments_]);
  expect.soft(status, stderr).toBe(0);
  observe(stdout.replaceAll('\n', '\n  '));
  return stdout;
}
