import { mkdirSync, mkdtempSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test as base, type TestAPI } from 'vitest';
import { Shell } from './shell.ts';

/** Short runs: `npm run acceptance -- --short`, or `--rota`. */
export const isShort: boolean = process.env['ACCEPTANCE_SHORT'] === 'true';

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

/** For a test that has no short form: short runs skip it. */
export const longTest: ReturnType<typeof test.skipIf> = test.skipIf(isShort);

/** Prints an observation that does not affect the test result. */
export function observe(observation: string): void {
  console.log(`  ${observation}`);
}
