import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect } from 'vitest';
import { lacks } from './lacks.ts';
import { wholeSummary } from './whole-summary.ts';

// Installs the package into user projects with each package manager, and runs it on the system's Node. Needs the npm registry. All
// installed and cached files are in one temporary directory.

/** The time limit of a test. */
export const installMs = 900_000;

const projectRoot = join(import.meta.dirname, '../..');
const binDirectory = join(projectRoot, 'node_modules/.bin');
const history = join(projectRoot, 'examples/histories/stale-read.jsonl');
let directory = '';
let tarball = '';

/** Packs the package before the tests of a file, and removes everything after them. */
export function usePackage(): void {
  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'ballotproof-package-'));
    const packed = await execa('node', ['dev/scripts/pack.mjs', '--out', directory], { cwd: projectRoot });
    tarball = packed.stdout.trim().split('\n').at(-1) ?? '';
  }, installMs);
  afterAll(() => rmSync(directory, { recursive: true, force: true }));
}

export async function expectNpmInstall(): Promise<void> {
  const project = newProject('npm');
  await installWithoutWarning(tarball, project);
  expect(readdirSync(join(project, 'node_modules/.bin'))).toEqual(['ballotproof']);
  expect(readdirSync(join(project, 'node_modules/ballotproof/dist'))).toEqual(
    expect.arrayContaining(['bom.cdx.json', 'commit.json', 'third-party-licenses.txt']),
  );
  // There npx finds the package's own package.json, and links it into its cache.
  const examples = join(project, 'node_modules/ballotproof/examples/histories');
  const inPackage = ['--cache', join(directory, 'npx'), 'ballotproof', 'check', 'stale-read.jsonl'];
  expect(await run('npx', inPackage, examples, 1)).toContain('INVALID as register');
  expect(await run('npx', ['ballotproof', 'systems'], project)).toMatch(/^patroni +roles: /m);
  await expectMainJob('npx', [], project);
  const system = JSON.stringify(join(projectRoot, 'examples/systems/my-kv-process.yaml'));
  writeFileSync(
    join(project, 'own.mjs'),
    `import { runTest } from 'ballotproof/run';
       const { verdict } = await runTest({ system: ${system}, nemesis: 'kill', nemesisInterval: 4, timeLimit: 4 });
       console.log(verdict);`,
  );
  expect(await run('node', ['own.mjs'], project)).toBe('valid');
  await expectSimulation(project);
}

/** The supervisor needs no install script, so no compiler. Without koffi it is refused, and everything else works. */
async function expectSimulation(project: string): Promise<void> {
  expect(readFileSync(join(project, 'package-lock.json'), 'utf8')).not.toContain('hasInstallScript');
  const system = join(projectRoot, 'examples/systems/my-kv-process.yaml');
  const args = ['ballotproof', 'run', 'register', '--system', system, '--nemesis', 'none', '--time-limit', '2'];
  const simulated = [...args, '--environment', 'sim'];
  if (!lacks('simulator')) {
    expect(wholeSummary(await run('npx', simulated, project))).toMatch(/^VALID[^]*Hash of \d+ system calls/);
    expect(await run('npx', ['ballotproof', 'replay', 'store/latest'], project)).toContain('the same run');
  }
  rmSync(join(project, 'node_modules/@koromix'), { recursive: true, force: true });
  await run('npx', simulated, project, 254);
  expect(await run('npx', [...args, '--environment', 'process'], project)).toMatch(/^VALID/);
}

export async function expectPnpmInstall(): Promise<void> {
  const project = newProject('pnpm');
  const pnpm = await installedManager('pnpm@12.32.0', 'pnpm');
  await run(pnpm, ['add', tarball, '--store-dir', join(directory, 'pnpm-store')], project);
  await expectMainJob(pnpm, ['exec'], project);
}

export async function expectYarnInstall(): Promise<void> {
  const project = newProject('yarn');
  writeFileSync(join(project, 'yarn.lock'), ''); // makes it a separate project
  const yarn = await installedManager('@yarnpkg/cli-dist@4.19.0', 'yarn');
  await run(yarn, ['add', `ballotproof@file:${tarball}`], project);
  expect(readdirSync(project)).toContain('.pnp.cjs');
  await expectMainJob(yarn, [], project, [yarn, 'node']);
}

const vitestFile = `
import { expect, test } from 'vitest';
import { torture } from 'ballotproof/vitest';

const run = 'bank --environment sim --nemesis none --time-limit 5 --seed 3';
torture('a correct node', run);
torture('a broken node', run + ' --mutant no-rollback');

const reading = (value: number) => [
  { process: 0, type: 'invoke', f: 'write', value: 1 },
  { process: 0, type: 'ok', f: 'write', value: 1 },
  { process: 1, type: 'invoke', f: 'read', value: null },
  { process: 1, type: 'ok', f: 'read', value },
];
test('the matchers', async () => {
  expect(reading(1)).toBeLinearizable('register');
  expect(reading(2)).not.toBeLinearizable('register');
  expect({ events: reading(1) }).toEqual({ events: expect.toBeLinearizable() });
  await expect(Promise.resolve(reading(1))).resolves.toBeLinearizable();
  // @ts-expect-error the model is missing
  void (() => expect([]).toSatisfyConsistency());
});
`;

export async function expectInstallBesideVitest(version: string): Promise<void> {
  const project = newProject(`vitest-${version}`);
  await run('npm', ['install', '--save-exact', `vitest@${version}`, '@types/node@24.19.2'], project);
  await run('npm', ['install', tarball], project);
  writeFileSync(join(project, 'use.test.mts'), vitestFile);
  const report = await run('npx', ['--no', '--', 'vitest', 'run', '--reporter', 'json'], project, 1);
  expect(JSON.parse(report)).toHaveProperty(
    'testResults.0.assertionResults',
    [
      { title: 'a correct node', status: 'passed' },
      { title: 'a broken node', failureMessages: [expect.stringContaining('INVALID: ')] },
      { title: 'the matchers', status: 'passed' },
    ].map((result) => expect.objectContaining(result)),
  );
  const compile = '--noEmit --strict --skipLibCheck --module nodenext --types node use.test.mts';
  await run(join(binDirectory, 'tsc'), compile.split(' '), project);
}

async function installWithoutWarning(source: string, project: string): Promise<void> {
  expect(await run('sh', ['-c', 'npm install --loglevel=warn "$0" 2>&1', source], project)).not.toMatch(
    /npm warn.*ballotproof/,
  );
}

/** Installs a package manager, and returns its program. */
async function installedManager(pack: string, program: string): Promise<string> {
  const project = newProject(`manager-${program}`);
  await run('npm', ['install', pack], project);
  return join(project, 'node_modules/.bin', program);
}

/** Checks a history, runs a cluster of processes, and uses the library. */
async function expectMainJob(
  file: string,
  args: readonly string[],
  project: string,
  [node = '', ...nodeArgs]: readonly string[] = ['node'],
): Promise<void> {
  const checked = await run(file, [...args, 'ballotproof', 'check', history], project, 1);
  expect(checked).toContain('INVALID as register');
  const cluster = ['--environment', 'process', '--nodes', '3', '--nemesis', 'none', '--time-limit', '4', '--seed', '7'];
  const results = await run(file, [...args, 'ballotproof', 'run', 'register', ...cluster, '--json'], project);
  expect(results).toContain('planted in a copy of this history was detected');
  writeFileSync(
    join(project, 'use.mjs'),
    `import { checkFile } from 'ballotproof/checker';
     import { checkSetting } from 'ballotproof/quorums';
     const isSafe = checkSetting({ nodes: 5, phase1: 3, classic: 3, fast: 4 }).isSafe;
     console.log((await checkFile(process.argv[2])).verdict.kind, isSafe);`,
  );
  expect(await run(node, [...nodeArgs, 'use.mjs', history], project)).toContain('invalid true');
  // A system definition is loaded before anything starts. This one has an error that only the loader detects.
  writeFileSync(
    join(project, 'my-kv.mjs'),
    `import { defineSystem } from 'ballotproof/system';
     console.log('defined with', typeof defineSystem);
     export default defineSystem({ image: 'my-kv', nodes: 3, redy: async () => true, workloads: {} });`,
  );
  const refused = await run(file, [...args, 'ballotproof', 'run', 'register', '--system', './my-kv.mjs'], project, 254);
  expect(refused).toContain('defined with function');
}

function newProject(name: string): string {
  const project = join(directory, name);
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), `{ "name": "${name}", "private": true }`);
  return project;
}

/** Runs a program on the system's Node and returns its output. Package manager caches are in the temporary directory. */
async function run(file: string, args: readonly string[], cwd: string, status = 0): Promise<string> {
  const path = (process.env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== binDirectory);
  const env = {
    PATH: path.join(delimiter),
    XDG_CACHE_HOME: join(directory, 'cache'),
    XDG_DATA_HOME: join(directory, 'data'),
    XDG_STATE_HOME: join(directory, 'state'),
    YARN_GLOBAL_FOLDER: join(directory, 'yarn'),
    YARN_ENABLE_TELEMETRY: '0',
    YARN_ENABLE_IMMUTABLE_INSTALLS: '0', // Yarn enables this by default if CI is set
  };
  const { exitCode, stdout, stderr } = await execa(file, args, { cwd, env, reject: false });
  expect(exitCode, `${file} ${args.join(' ')}\n${stdout}\n${stderr}`).toBe(status);
  return stdout;
}
