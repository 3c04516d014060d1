import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { isShort, test } from './testing/acceptance-test.ts';

/** The run is short, because this tests the package and not the protocol. */
const runOptions = '--nodes 3 --nemesis kill --nemesis-interval 4 --time-limit 12 --seed 7';

const use = `
import { writeTable } from 'ballotproof/checker';
import { generateRegisters } from 'ballotproof/checker/testing';
const asked = { seed: 7, operations: 1000, clients: 5, keys: 2, values: 'unique', crashPercent: 1, hasStaleRead: false };
await writeTable('history.jsonl', generateRegisters(asked));
`;

test('the package, installed by npm in an empty project, runs, checks histories and works as a library', async ({
  shell,
}) => {
  const { directory } = shell;
  const inProject = (...command: readonly string[]) => shell.run(command, { cwd: directory });
  const packed = await shell.run(['npm', 'run', 'pack', '--', '--out', directory]);
  const tarball = packed.stdout.trimEnd().split('\n').at(-1) ?? '';
  expect(packed.status, packed.stderr).toBe(0);
  expect(tarball).toMatch(/\.tgz$/);
  await writeFile(join(directory, 'package.json'), '{ "type": "module" }');
  const installed = await inProject('npm', 'install', '--prefer-offline', tarball);
  expect(installed.status, installed.stderr).toBe(0);

  const help = await inProject('npx', 'ballotproof', '--help');
  expect.soft(help.stdout).toMatch(/^Usage: ballotproof/);
  await writeFile(join(directory, 'use.mjs'), use);
  const used = await inProject(process.execPath, 'use.mjs');
  expect.soft(used.status, used.stderr).toBe(0);
  const checked = await inProject('npx', 'ballotproof', 'check', 'history.jsonl');
  expect.soft(checked.status, checked.stdout).toBe(0);
  for (const environment of isShort ? ['sim', 'process'] : ['sim', 'process', 'docker']) {
    const run = ['run', 'register', '--environment', environment, ...runOptions.split(' ')];
    const { status, stdout, stderr } = await inProject('npx', 'ballotproof', ...run);
    expect.soft(status, `${environment}: ${stdout}${stderr}`).toBe(0);
  }
});
