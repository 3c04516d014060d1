import { mkdirSync, mkdtempSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test as base, type TestAPI } from 'vitest';
import { Shell } from './shell.ts';

/** Declares an acceptance test. `shell` starts programs as a user would, in a separate directory for each test. */
export const test: TestAPI<{ shell: Shell }> = base.extend<{ shell: Shell }>({
  shell: async ({ signal, task }, use) => {
    const directory = process.env['ACCEPTANCE_DIRECTORY'];
    if (directory === undefined) throw new Error('acceptance cases are run by "npm run acceptance".');
    const runningDirectory = join(directory, 'running');
    mkdirSync(runningDirectory, { recursive: true });
    const name = basename(task.file.name).replace('.acceptance.test.ts', '');
    await using shell = new Shell({ directory: mkdtempSync(join(directory, `${name}-`)), runningDirectory, signal });
    await use(shell);
  },
});

/** Prints an observation that does not affect the test result. */
export function observe(observation: string): void {
  console.log(`  ${observation}`);
}
