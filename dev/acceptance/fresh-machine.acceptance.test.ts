import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect } from 'vitest';
import { observe, test } from './testing/acceptance-test.ts';
import { projectDirectory } from './testing/shell.ts';

const bareDebian = join(import.meta.dirname, 'testing/bare-debian.sh');

// The clone lacks uncommitted files, so these are not tested.
test('the two commands of the README pass in a bare Debian 12', { tags: ['root'] }, async ({ shell }) => {
  const root = join(shell.directory, 'debian');
  const made = await shell.run([bareDebian, 'make', root, projectDirectory]);
  expect(made.status, `${made.stdout.slice(-1000)}\n${made.stderr}`).toBe(0);

  const succeed = async (command: string): Promise<Readonly<{ printed: string; progress: string }>> => {
    const { status, stdout, stderr, durationMs } = await shell.run([bareDebian, 'run', root, ...command.split(' ')]);
    const printed = stripVTControlCharacters(stdout);
    observe(`${command} took ${Math.round(durationMs / 1000)} s, and ended with:\n${lastLines(printed)}`);
    expect.soft(status, `${command}: ${stderr}`).toBe(0);
    return { printed, progress: stderr };
  };
  const { printed, progress } = await succeed('npm start');
  expect.soft(printed).toMatch(/^VALID: [^]*The quorum claims were checked/m);
  for (const fault of ['partition', 'kill', 'clock']) {
    expect.soft(printed).toMatch(new RegExp(`\\d ${fault}[a-z ]*: `));
    expect.soft(progress).toMatch(new RegExp(`faults?: [^|\\n]*${fault}`));
  }
  // The tests that need a further program are skipped.
  expect(lastLines((await succeed('npm test')).printed)).toMatch(/^\d{4,} passed, 0 failed/m);
});

function lastLines(output: string): string {
  return output.split('\n').slice(-40).join('\n');
}
