import { delimiter, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect } from 'vitest';
import { longTest as test } from './testing/acceptance-test.ts';
import { type ProgramResult, projectDirectory, type Shell } from './testing/shell.ts';

const startLimitMs = 3 * 60_000;
const testLimitMs = 6 * 60_000;
const continuousIntegrationLimitMs = 45 * 60_000;

/** The clones lack uncommitted files, so these are not tested. */
test('a fresh clone starts and passes its tests and CI', async ({ shell }) => {
  const first = join(shell.directory, 'first');
  const second = join(shell.directory, 'second');
  await shell.run(['git', 'clone', '--quiet', projectDirectory, first]);

  const start = await inClone(shell, first, ['npm', 'start']);
  expect.soft(start.status, `npm start: ${start.stderr.slice(-500)}`).toBe(0);
  expect.soft(start.durationMs, 'npm start').toBeLessThanOrEqual(startLimitMs);
  expect.soft(start.stdout).toMatch(/^VALID/m);
  expect.soft(start.stdout, 'evidence is shown').toMatch(/^Evidence\n {2}- /m);

  const tests = await inClone(shell, first, ['npm', 'test']);
  expect.soft(tests.status, `npm test: ${failuresIn(tests.stdout)}`).toBe(0);
  expect.soft(tests.durationMs, 'npm test').toBeLessThanOrEqual(testLimitMs);

  await shell.run(['git', 'clone', '--quiet', projectDirectory, second]);
  const ci = await inClone(shell, second, ['.ci/run']);
  expect.soft(ci.status, `.ci/run: ${failuresIn(ci.stdout)}`).toBe(0);
  expect.soft(ci.durationMs, '.ci/run').toBeLessThan(continuousIntegrationLimitMs);
});

/** Environment variables that npm and vitest set for their child processes. A new user has none of them. */
const addedVariables = /^(NODE_ENV$|TEST$|VITEST|ACCEPTANCE_|BALLOTPROOF_TEST_COUNTS$|npm_(?!config_))/;

/** Uses the system's Node and npm, not those of this checkout. */
function inClone(shell: Shell, clone: string, command: readonly string[]): Promise<ProgramResult> {
  const path = (process.env['PATH'] ?? '')
    .split(delimiter)
    .filter((directory) => !directory.endsWith('node_modules/.bin'));
  const withoutAdded = Object.keys(process.env)
    .filter((name) => addedVariables.test(name))
    .map((name) => [name, undefined] as const);
  return shell.run(command, { cwd: clone, env: { ...Object.fromEntries(withoutAdded), PATH: path.join(delimiter) } });
}

/** The failed tests, and the last line with the counts. */
function failuresIn(output: string): string {
  const lines = stripVTControlCharacters(output).trimEnd().split('\n');
  return [...lines.filter((line) => line.trimStart().startsWith('FAIL ')), lines.at(-1)].join('\n');
}
