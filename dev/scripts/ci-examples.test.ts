import { cpSync, globSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';

type Step = Readonly<{
  id?: string;
  if?: string;
  run?: string;
  uses?: string;
  with?: Readonly<Record<string, unknown>>;
}>;

const examples = join(import.meta.dirname, '../../examples/ci');
const textOf = (name: string): string => readFileSync(join(examples, name), 'utf8');
const stepsOf = (name: string): readonly Step[] =>
  Object.values((parse(textOf(name)) as { jobs: Record<string, { steps: Step[] }> }).jobs).flatMap((job) => job.steps);
const steps = stepsOf('quorum-change.yml');
const scriptWith = (words: string): string => steps.find(({ run }) => run?.includes(words))?.run ?? '';

let directory = '';
let repository = '';

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'ci-examples-'));
  repository = join(directory, 'repository');
  mkdirSync(repository);
});

afterEach(() => rmSync(directory, { recursive: true, force: true }));

/** Runs a script as GitHub does. `npx` is replaced by a stub that prints its arguments and exits with `status`, and `sudo` by one that does nothing. */
async function runStep(script: string, status = 0): Promise<Readonly<{ status: number | undefined; written: string }>> {
  writeFileSync(join(directory, 'npx'), `#!/bin/sh\necho "$@"\nexit ${status}\n`, { mode: 0o755 });
  writeFileSync(join(directory, 'sudo'), '#!/bin/sh\n', { mode: 0o755 });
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
    expect.stringMatching(/^actions\/checkout@/),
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
      written:
        '--no ballotproof quorum certify quorums.json --today quorums-today.json --system my-paxos.yaml --require-contested-pick --time-limit 20m\n',
    });
    expect(readFileSync(join(repository, 'quorums-today.json'), 'utf8')).toBe('old');
  },
);

test('the first quorum file of a repository is compared with the default', async () => {
  await pullRequest({ 'quorums.json': 'new' }, {});
  const { written } = await runStep(scriptWith('certify'));
  expect(written).toBe(
    '--no ballotproof quorum certify quorums.json --system my-paxos.yaml --require-contested-pick --time-limit 20m\n',
  );
});

test('the page is kept even if the command fails', () => {
  const upload = steps.find(({ uses }) => uses?.startsWith('actions/upload-artifact'));
  expect(upload).toMatchObject({ if: expect.stringContaining('always()'), with: { path: 'store/certificates' } });
});

const jobFiles = readdirSync(examples).filter((name) => name.endsWith('.yml'));

test.each(jobFiles)('%s never lets npx download a package', (name) => {
  const calls = textOf(name)
    .replaceAll(/^\s*#.*$/gm, '')
    .match(/\bnpx \S+ \S+/g);
  expect(new Set(calls)).toEqual(new Set(['npx --no ballotproof']));
});

/** The first major version of each action that runs on Node 24. GitHub has deprecated Node 20. */
const versionsMin: Readonly<Record<string, number>> = { checkout: 5, 'setup-node': 5, cache: 5, 'upload-artifact': 6 };

test.each(['github-actions.yml', 'quorum-change.yml'])('%s uses no action that needs Node 20', (name) => {
  const outdated = stepsOf(name)
    .flatMap(({ uses }) => uses ?? [])
    .filter((uses) => {
      const [, action = '', version = 0] = /^actions\/([\w-]+).*@v(\d+)$/.exec(uses) ?? [];
      return Number(version) < (versionsMin[action] ?? Infinity);
    });
  expect(outdated).toEqual([]);
});

describe('the summary of a night on GitHub', () => {
  const night = stepsOf('github-actions.yml');
  const publish = night.find(({ run }) => run?.includes('GITHUB_STEP_SUMMARY'));
  const cached = (action: string): string =>
    String(night.find(({ uses }) => uses?.startsWith(`actions/cache/${action}`))?.with?.['path']);

  function writeNight(root: string, name: string, text: string): void {
    mkdirSync(join(root, 'store/nights', name), { recursive: true });
    for (const file of ['summary.md', 'summary.json']) writeFileSync(join(root, 'store/nights', name, file), text);
  }

  /** Copies the files of an earlier night that the cache keeps. */
  function restoreYesterday(): void {
    writeNight(directory, '20260101T020000Z', 'yesterday');
    for (const path of globSync(cached('save').trim().split('\n'), { cwd: directory })) {
      mkdirSync(dirname(join(repository, path)), { recursive: true });
      cpSync(join(directory, path), join(repository, path), { recursive: true });
    }
  }

  test("is tonight's, and the cache has the findings of earlier nights", async () => {
    restoreYesterday();
    writeNight(repository, '20260102T020000Z', 'tonight');
    expect(await runStep(publish?.run ?? '')).toEqual({ status: 0, written: 'tonight' });
    expect(globSync('store/nights/*/summary.json', { cwd: repository })).toHaveLength(2);
    expect(cached('restore')).toBe(cached('save'));
  });

  test.each([true, false])('says so if the night did not start (earlier nights: %s)', async (hasEarlier) => {
    if (hasEarlier) restoreYesterday();
    expect(publish?.if).toBe('always()');
    expect((await runStep(publish?.run ?? '')).written).toMatch(/^The night did not finish\./);
  });
});
