import { delimiter, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect } from 'vitest';
import { observe, longTest as test } from './testing/acceptance-test.ts';
import { type ProgramResult, projectDirectory, type Shell } from './testing/shell.ts';

/** The clone lacks uncommitted files, so these are not tested. */
test('a fresh clone starts and passes its tests', async ({ shell }) => {
  const clone = join(shell.directory, 'clone');
  await shell.run(['git', 'clone', '--quiet', projectDirectory, clone]);

  const start = await inClone(shell, clone, ['npm', 'start']);
  expect.soft(start.status, `npm start: ${start.stderr.slice(-500)}`).toBe(0);
  observe(`npm start took ${Math.round(start.durationMs / 1000)} s`);
  expect.soft(start.stdout).toMatch(/^VALID/m);
  expect.soft(start.stdout, 'evidence is shown').toMatch(/^Evidence\n {2}- /m);

  const tests = await inClone(shell, clone, ['npm', 'test']);
  expect.soft(tests.status, `npm test: ${failuresIn(tests.stdout)}`).toBe(0);
  observe(`npm test took ${Math.round(tests.durationMs / 1000)} s`);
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
