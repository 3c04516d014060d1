import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { parse } from 'yaml';

type Step = Readonly<{
  id?: string;
  if?: string;
  run?: string;
  uses?: string;
  with?: Readonly<Record<string, unknown>>;
}>;

const example = join(import.meta.dirname, '..', 'examples/ci/quorum-change.yml');
const { jobs } = parse(readFileSync(example, 'utf8')) as { jobs: { certify: { steps: readonly Step[] } } };
const { steps } = jobs.certify;
const scriptWith = (words: string): string => steps.find(({ run }) => run?.includes(words))?.run ?? '';

let directory = '';
let repository = '';

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'ci-examples-'));
  repository = join(directory, 'repository');
  mkdirSync(repository);
});

afterEach(() => rmSync(directory, { recursive: true, force: true }));

/** Runs a script as GitHub does. `npx` is replaced by a stub that prints its arguments and exits with `status`. */
async function runStep(script: string, status = 0): Promise<Readonly<{ status: number | undefined; written: string }>> {
  const npx = join(directory, 'npx');
  writeFileSync(npx, `#!/bin/sh\necho "$@"\nexit ${status}\n`);
  chmodSync(npx, 0o755);
  const written = join(directory, 'written');
  writeFileSync(written, '');
  const path = [directory, process.env['PATH']].join(delimiter);
  const { exitCode } = await execa('bash', ['-e', '-c', script], {
    cwd: repository,
    env: { PATH: path, GITHUB_OUTPUT: written, GITHUB_STEP_SUMMARY: written },
    reject: false,
  });
  return { status: exitCode, written: readFileSync(written, 'utf8') };
}

async function git(...args: readonly string[]): Promise<void> {
  const user = ['-c', 'user.name=test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false'];
  await execa('git', [...user, ...args], { cwd: repository, env: { GIT_CONFIG_GLOBAL: '/dev/null' } });
}

async function commit(files: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(repository, name), text);
  await git('add', '--all');
  await git('commit', '--quiet', '--message', 'change');
}

/** Merges a branch with these files into another one, as GitHub does for a pull request. */
async function pullRequest(
  files: Readonly<Record<string, string>>,
  before: Readonly<Record<string, string>> = { 'quorums.json': 'old' },
): Promise<void> {
  await git('init', '--quiet', '--initial-branch', 'main');
  await commit({ ...before, 'readme.md': 'old' });
  await git('checkout', '--quiet', '-b', 'topic');
  await commit(files);
  await git('checkout', '--quiet', 'main');
  await commit({ 'other.md': 'somebody else' });
  await git('merge', '--quiet', '--no-edit', 'topic');
}

test('only a pull request that changes the quorums is examined', async () => {
  await pullRequest({ 'readme.md': 'new' });
  expect(await runStep(scriptWith('git diff'))).toEqual({ status: 0, written: '' });
  expect(steps.filter((step) => step.if === undefined).map(({ id, uses }) => id ?? uses)).toEqual([
    'actions/checkout@v4',
    'quorums',
  ]);
});

test.each([0, 1, 2])(
  'exit status %i of the command gates the merge, and the summary shows the result',
  async (status) => {
    await pullRequest({ 'quorums.json': 'new' });
    expect((await runStep(scriptWith('git diff'))).written).toBe('changed=yes\n');
    const examined = await runStep(scriptWith('certify'), status);
    expect(examined).toEqual({
      status,
      written: 'ballotproof quorum certify quorums.json --today quorums-today.json --time-limit 20m\n',
    });
    expect(readFileSync(join(repository, 'quorums-today.json'), 'utf8')).toBe('old');
  },
);

test('the first quorum file of a repository is compared with the default', async () => {
  await pullRequest({ 'quorums.json': 'new' }, {});
  const { written } = await runStep(scriptWith('certify'));
  expect(written).toBe('ballotproof quorum certify quorums.json --time-limit 20m\n');
});

test('the page is kept even if the command fails', () => {
  const upload = steps.find(({ uses }) => uses?.startsWith('actions/upload-artifact'));
  expect(upload).toMatchObject({ if: expect.stringContaining('always()'), with: { path: 'store/certificates' } });
});
