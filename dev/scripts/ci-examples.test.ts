import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { testFolder } from '#foundation/testing';

// cli/ci-job.unit.long.test.ts and cli/ci-job.long.test.ts run the script that these files call.

type Step = Readonly<{
  id?: string;
  if?: string;
  run?: string;
  uses?: string;
  shell?: string;
  'continue-on-error'?: boolean;
  env?: Readonly<Record<string, string>>;
  with?: Readonly<Record<string, unknown>>;
}>;
type Action = Readonly<{ inputs: Readonly<Record<string, unknown>>; runs: Readonly<{ steps: readonly Step[] }> }>;

const textOf = (path: string): string => readFileSync(join(import.meta.dirname, '../..', path), 'utf8');
const stepsOf = (path: string): readonly Step[] =>
  Object.values((parse(textOf(path)) as { jobs: Record<string, { steps: Step[] }> }).jobs).flatMap((job) => job.steps);
const action = parse(textOf('action.yml')) as Action;
const examples = ['pull-request', 'github-actions', 'quorum-change', 'bug-tickets'].map(
  (name) => `examples/ci/${name}.yml`,
);
const workflows = [...examples, '.github/workflows/ci.yml', '.github/workflows/acceptance.yml'];
const placeholder = 'OWNER/ballotproof@main';

/** In a container, a script runs in sh, and the checkout belongs to another user. */
const inContainer = { GIT_TEST_ASSUME_DIFFERENT_OWNER: '1', GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' };

let directory = '';
let repository = '';

beforeEach(() => {
  directory = testFolder('ci-examples-');
  repository = join(directory, 'repository');
  mkdirSync(repository);
});

describe('actionlint', { tags: ['actionlint'] }, () => {
  /** Its complaints about a workflow. It checks the metadata and the inputs of an action only if that is local. */
  async function complaints(workflow: string): Promise<string> {
    const file = join(repository, '.github/workflows/checked.yml');
    mkdirSync(dirname(file), { recursive: true });
    mkdirSync(join(repository, '.git'));
    writeFileSync(join(repository, 'action.yml'), textOf('action.yml'));
    writeFileSync(file, workflow.replaceAll(placeholder, './'));
    const options = { cwd: repository, reject: false, all: true } as const;
    return (await execa('actionlint', ['-oneline', '-shellcheck=', '-pyflakes=', file], options)).all;
  }

  test.each(workflows)('accepts %s', async (path) => {
    expect(await complaints(textOf(path))).toBe('');
  });

  test('accepts the steps of the action, which it reads only as those of a workflow', async () => {
    const inputs = Object.fromEntries(Object.keys(action.inputs).map((name) => [name, { type: 'string' }]));
    const jobs = { steps: { 'runs-on': 'ubuntu-24.04', steps: action.runs.steps } };
    expect(await complaints(stringify({ on: { workflow_call: { inputs } }, jobs }))).toBe('');
  });

  test('notices an input that the action lacks', async () => {
    const misspelt = textOf('examples/ci/pull-request.yml').replace('command:', 'comand:');
    expect(await complaints(misspelt)).toContain('input "comand" is not defined in action "Ballotproof"');
  });
});

test('no expression is pasted into a script', () => {
  const steps = [...action.runs.steps, ...workflows.flatMap(stepsOf)];
  expect(steps.filter(({ run }) => run?.includes('${{'))).toEqual([]);
});

test('the action saves what it restores, and uploads the pages, also after a failure', () => {
  const { steps } = action.runs;
  const caches = (kind: string): readonly unknown[] =>
    steps
      .filter(({ uses }) => uses?.includes(`cache/${kind}`))
      .map((step) => [step.with?.['path'], step.with?.['key']]);
  expect(caches('save')).toEqual(caches('restore'));
  const later = steps.slice(steps.findIndex(({ id }) => id === 'job') + 1);
  expect(later.map((step) => step.if?.startsWith('always() && '))).toEqual(Array(7).fill(true));
});

test('no upload fails the job, and only the archive expires early', () => {
  const uploads = action.runs.steps.filter(({ uses }) => uses?.includes('upload-artifact'));
  expect(uploads.map((step) => [step['continue-on-error'], step.with?.['retention-days']])).toEqual([
    [true, undefined],
    [true, 14],
  ]);
});

test.each([
  ['nothing', 'https://github.com', /^To see the pages, download `a\.tar\.gz`[^\n]*\n$/],
  ['archive-upload', 'https://github.com', /^The upload of the pages .* quota/],
  ['ledger-upload', 'https://git.example', /^To see the pages.*\n\nThe upload of the ledger .* Enterprise Server/],
])('the last step reports the failure of %s on %s', async (failed, server, text) => {
  const { run = '', env: expressions = {} } = action.runs.steps.at(-1) ?? {};
  const flags = Object.entries(expressions).map(([name, value]) => [
    name,
    String(value.includes(`steps.${failed}.outcome == 'failure'`)),
  ]);
  const summary = join(directory, 'summary');
  const env = {
    ...Object.fromEntries(flags),
    BALLOTPROOF_ARCHIVE: '/temp/a.tar.gz',
    GITHUB_ACTION_PATH: join(import.meta.dirname, '../..'),
    GITHUB_SERVER_URL: server,
    GITHUB_STEP_SUMMARY: summary,
  };
  const { stdout } = await execa('bash', ['-e', '-c', run], { env });
  expect(readFileSync(summary, 'utf8')).toMatch(text);
  expect(stdout.startsWith('::warning ')).toBe(failed !== 'nothing');
});

test('the action uses no expression that gives a path of the host in a container', () => {
  expect(JSON.stringify(action)).not.toMatch(/github\.action_path|github\.workspace|runner\.temp/);
});

test('only the step that restores the ledger gets the token, and each step that saves the ledger asks it', () => {
  const { steps } = action.runs;
  const having = (text: string): readonly Step[] => steps.filter((step) => JSON.stringify(step).includes(text));
  expect(having('github.token').map(({ id }) => id)).toEqual(['ledger']);
  expect([...having('summary.json').slice(1), ...having('mjs\\" pack')].map((step) => step.if)).toEqual([
    expect.stringContaining("steps.ledger.outputs.saves-cache == 'true'"),
    expect.stringContaining("steps.ledger.outputs.saves-artifact == 'true'"),
  ]);
});

test.each(['github-actions', 'bug-tickets'])('%s.yml has the history, and may read artifacts', (name) => {
  const path = `examples/ci/${name}.yml`;
  expect([stepsOf(path)[0]?.with?.['fetch-depth'], parse(textOf(path)).permissions.actions]).toEqual([0, 'read']);
});

test.each([
  ['.', '.'],
  ['./a..b', './a..b'],
  ['../repository', null],
  ['a/..', null],
  ['a/./b', null],
])('the cache gets a path that it accepts for the working directory %s', async (given, path) => {
  const env = { FOLDER: given, GITHUB_OUTPUT: join(directory, 'outputs') };
  await execa('bash', ['-e', '-c', action.runs.steps[0]?.run ?? ''], { cwd: repository, env });
  expect(readFileSync(env.GITHUB_OUTPUT, 'utf8')).toBe(`path=${path ?? realpathSync(repository)}\n`);
});

test('GitLab caches the same files, and calls the same script', () => {
  const job = parse(textOf('examples/ci/gitlab-ci.yml'))['.ballotproof'];
  const saved = action.runs.steps.filter(({ uses }) => uses?.includes('cache/save'));
  const paths = saved.map((step) => String(step.with?.['path']).replace(/^.*\}\//, ''));
  expect(job).toMatchObject({ cache: { when: 'always', paths }, artifacts: { when: 'always' } });
  expect(job.script.at(-1)).toContain('/bin/ci-job.mjs');
});

test('the manual shows pull-request.yml as it is shipped', () => {
  expect(textOf('docs/ci.md')).toContain(textOf('examples/ci/pull-request.yml'));
});

test.each(['github-actions', 'gitlab-ci'])('the manual links to %s.yml, and says where to copy it', (name) => {
  const [, place] = /^# (\S+)\n/.exec(textOf(`examples/ci/${name}.yml`)) ?? [];
  expect(textOf('docs/ci.md')).toContain(`(../examples/ci/${name}.yml) to \`${place}\``);
});

/** The first major version of each action that runs on Node 24. GitHub has deprecated Node 20. */
const versionsMin: Readonly<Record<string, number>> = {
  checkout: 5,
  cache: 5,
  'upload-artifact': 6,
  'setup-micromamba': 3,
};

test('no action needs Node 20', () => {
  const outdated = [...action.runs.steps, ...workflows.flatMap(stepsOf)]
    .flatMap(({ uses }) => uses ?? [])
    .filter((uses) => {
      const [, name = '', version = 0] = /^[\w-]+\/([\w-]+).*@v(\d+)$/.exec(uses) ?? [];
      return uses !== placeholder && Number(version) < (versionsMin[name] ?? Infinity);
    });
  expect(outdated).toEqual([]);
});

test('the baseline of a pull request is the target branch that it was merged into', async () => {
  await pullRequest({ 'readme.md': 'new' });
  const script = stepsOf('examples/ci/pull-request.yml').flatMap(({ run }) => run ?? []);
  await execa('sh', ['-e', '-c', script.join('\n')], { cwd: repository, env: inContainer });
  const texts = ['readme.md', 'other.md'].map((name) => readFileSync(join(repository, 'baseline', name), 'utf8'));
  expect(texts).toEqual(['old', 'somebody else']);
});

test('the workflow for tickets keeps one issue for each id', { tags: ['jq'] }, async () => {
  const bugs = (...ids: readonly string[]): string =>
    JSON.stringify(ids.map((id) => ({ id, sentence: '$(false) "x"' })));
  const issues = Object.entries({ old: 'OPEN', back: 'CLOSED', fixed: 'OPEN' }).map(([id, state], number) => ({
    number,
    title: `[${id}] a bug`,
    state,
  }));
  // The label exists, so its creation fails. With --force, it would get another colour.
  const gh = `gh() { if [ "$2" = list ]; then echo "$ISSUES"; else echo "$@"; [ "$1" != label ]; fi; }`;
  const env = { OPEN: bugs('new', 'old', 'back'), FIXED: bugs('fixed', 'unlisted'), ISSUES: JSON.stringify(issues) };
  const { run: script, shell = 'sh' } = stepsOf('examples/ci/bug-tickets.yml').at(-1) ?? {};
  const { stdout } = await execa(shell, ['-e', '-c', `${gh}\n${script}`], { env });
  expect(stdout.split('\n').map((line) => line.replace(/ --(?:body|comment).*/, ''))).toEqual([
    'label create ballotproof',
    'issue create --label ballotproof --title [new] $(false) "x"',
    'issue reopen 1',
    'issue close 2',
  ]);
});

describe('the job for changes of the quorums', () => {
  const [, compare, check, certify] = stepsOf('examples/ci/quorum-change.yml');

  /** Runs its script as GitHub does, and returns the outputs. */
  async function outputs(): Promise<string> {
    const file = join(directory, 'outputs');
    writeFileSync(file, '');
    await execa('sh', ['-e', '-c', compare?.run ?? ''], {
      cwd: repository,
      env: { ...inContainer, GITHUB_OUTPUT: file },
    });
    return readFileSync(file, 'utf8');
  }

  test('examines only a pull request that changes them', async () => {
    await pullRequest({ 'readme.md': 'new' });
    expect(await outputs()).toBe('');
    expect(certify).toMatchObject({ if: 'steps.quorums.outputs.changed', uses: placeholder });
  });

  test('compares them with those of the target branch', async () => {
    await pullRequest({ 'quorums.json': 'new' });
    expect(await outputs()).toBe('changed=yes\ntoday=--today quorums-today.json\n');
    expect(readFileSync(join(repository, 'quorums-today.json'), 'utf8')).toBe('old');
    expect(check?.with?.['command']).toMatch(/^quorum check quorums.json \$\{\{ steps.quorums.outputs.today \}\} /);
    expect(certify?.with?.['command']).toMatch(/^quorum certify quorums.json \$\{\{ steps.quorums.outputs.today \}\} /);
  });

  test('compares the first quorum file of a repository with the default', async () => {
    await pullRequest({ 'quorums.json': 'new' }, {});
    expect(await outputs()).toBe('changed=yes\n');
  });
});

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
