import { readFile, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { projectDirectory, type Shell } from './testing/shell.ts';

// The oldest and the newest Node and npm that users have. All come from the npm registry.

const etcd =
  'register --system etcd --environment docker --nemesis partition,kill --time-limit 16 --nemesis-interval 8';
const builtIn = 'register --environment docker --nodes 3 --nemesis kill --time-limit 12 --nemesis-interval 4 --seed 7';
const vitestFile = `
import { torture } from 'ballotproof/vitest';
torture('etcd', '${etcd} --seed 1');
torture('the built-in node', '${builtIn}');
`;

test('on Node 20, the package installs beside Vitest 3, and runs etcd and the built-in node in Docker', async ({
  shell,
}) => {
  const packed = await shell.run(['npm', 'run', 'pack', '--', '--out', shell.directory]);
  expect(packed.status, packed.stderr).toBe(0);
  const succeed = await projectWith(shell, [`node-linux-${process.arch}@20.20.2`]);
  expect(await succeed('node', '--version')).toBe('v20.20.2');
  await succeed('npm', 'install', 'vitest@3.2.7');
  await succeed('npm', 'install', packed.stdout.trimEnd().split('\n').at(-1) ?? '');
  await writeFile(join(shell.directory, 'use.test.mjs'), vitestFile);
  // Without a configuration here, Vitest 3 finds that of the checkout above, and runs all of its tests.
  await writeFile(join(shell.directory, 'vitest.config.mjs'), 'export default {};');
  const report = await succeed('npx', '--no', '--', 'vitest', 'run', '--reporter', 'json');
  expect(JSON.parse(report)).toMatchObject({ numPassedTests: 2 });
});

test('on Node 26, npm 12 installs the package from a git URL with the setting that the manual names', async ({
  shell,
}) => {
  const succeed = await projectWith(shell, [`node-linux-${process.arch}@26.15.1`, 'npm@12.2.3']);
  expect(await succeed('npm', '--version')).toBe('12.2.3');
  const page = await readFile(join(projectDirectory, 'docs/install.md'), 'utf8');
  await writeFile(join(shell.directory, '.npmrc'), /allow-git=\w+/.exec(page)?.[0] ?? '');
  await succeed('npm', 'install', `git+file://${projectDirectory}`);
  expect(await succeed('npx', '--no', 'ballotproof', 'quorum', 'check', '5/3/3/4')).toContain('SAFE');
});

/** Makes the test's directory a project. Returns a function that runs a command there, with these tools first on the path. */
async function projectWith(shell: Shell, tools: readonly string[]): Promise<(...command: string[]) => Promise<string>> {
  const prefix = join(shell.directory, 'tools');
  const env = { PATH: [join(prefix, 'node_modules/.bin'), process.env['PATH']].join(delimiter) };
  const succeed = async (...command: string[]): Promise<string> => {
    const { status, stdout, stderr } = await shell.run(command, { cwd: shell.directory, env });
    expect(status, `${stdout}\n${stderr}`).toBe(0);
    return stdout;
  };
  await writeFile(join(shell.directory, 'package.json'), '{ "private": true }');
  await succeed('npm', 'install', '--prefix', prefix, ...tools);
  return succeed;
}
