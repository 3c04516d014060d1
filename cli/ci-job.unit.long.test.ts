import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Subprocess } from 'execa';
import { expect, test } from 'vitest';
import { ciRunner } from './testing/ci-runner.ts';

// bin/ci-job.mjs in a checkout whose installation and command are stubs. ci-job.long.test.ts has the real ones.

/** `body`: the code of the stub for `ballotproof`. */
function runnerWith(body: string) {
  const runner = ciRunner();
  for (const file of ['ci-job.mjs', 'ci-files.mjs', 'ci-archive.mjs'])
    runner.write(`checkout/bin/${file}`, readFileSync(join(import.meta.dirname, '../bin', file), 'utf8'));
  runner.write('checkout/dev/scripts/install-and-run.mjs', '');
  for (const file of ['package.json', 'shlex.js'].map((name) => `node_modules/shlex/${name}`))
    runner.write(`checkout/${file}`, readFileSync(join(import.meta.dirname, '..', file), 'utf8'));
  runner.write('checkout/bin/ballotproof.mjs', body);
  return { ...runner, job: runner.job.bind(null, join(runner.folder, 'checkout')) };
}

test.each([
  [0, 'passed', 'the report'],
  [1, 'found a problem', 'the report'],
  [2, 'reached no verdict', 'the report'],
  [254, 'refused the command', 'the report\nthe reason'],
  [255, 'did not finish', 'the report\nthe reason'],
])('the job ends with the status %i of its command, and says what that means', async (status, meaning, text) => {
  const { job } = runnerWith(`console.log('the report'); console.error('the reason'); process.exitCode = ${status};`);
  const ended = await job('hunt');
  expect(ended).toMatchObject({
    status,
    summary: `# Ballotproof ${meaning} (exit status ${status})\n\n\`\`\`text\n${text}\n\`\`\`\n`,
    outputs: { status: String(status), 'has-memory': 'false', 'has-nights': 'false' },
  });
  expect(/^::error .*::(.*)/m.exec(ended.log)?.[1]).toBe(status === 0 ? undefined : text.split('\n').at(-1));
});

test('the command is split into words, and no shell reads it', async () => {
  const { job } = runnerWith('console.log(JSON.stringify(process.argv.slice(2)))');
  const { summary } = await job(`npx ballotproof hunt\n --set 'a=b'\\''s c' --nemesis hold@n1>n2 $HOME; *`);
  expect(summary).toContain(JSON.stringify(['hunt', '--set', "a=b's c", '--nemesis', 'hold@n1>n2', '$HOME;', '*']));
});

test.each([
  ['', 'a', 'has no command'],
  ['hunt --set "a', 'a', 'quote that is not closed'],
  ['hunt --store=other', 'a', 'Leave out --store'],
  ['hunt', 'a/b', 'may have only letters'],
])('the command "%s" with the name "%s" is refused', async (command, name, reason) => {
  const ended = await runnerWith('').job(command, { BALLOTPROOF_JOB_NAME: name });
  expect(ended).toMatchObject({ status: 254, summary: expect.stringContaining(reason) });
});

test('a failed installation does not look like a violation', async () => {
  const { job, write } = runnerWith('');
  write('checkout/dev/scripts/install-and-run.mjs', 'console.error("no registry"); process.exit(1);');
  expect(await job('hunt')).toMatchObject({ status: 255, summary: expect.stringContaining('no registry') });
});

test.each([
  ['github-hosted', 'echo 1', 'sudo -n sysctl -w kernel.apparmor_restrict_unprivileged_userns=0\n'],
  ['github-hosted', 'echo 0', ''],
  ['github-hosted', 'exit 1', ''],
  ['self-hosted', 'echo 1', ''],
])('on a %s runner whose sysctl does "%s", the job calls %j', async (kind, sysctl, calls) => {
  const { job, write, sudoCalls } = runnerWith('');
  write('stubs/sysctl', `#!/bin/sh\n${sysctl}\n`);
  expect((await job('hunt', { RUNNER_ENVIRONMENT: kind })).status).toBe(0);
  expect(sudoCalls()).toBe(calls);
});

test('the summary of an earlier night is not shown if this one does not finish', async () => {
  const { job, write } = runnerWith('console.error("stopping"); process.exitCode = 2;');
  write('project/store/nights/20260101T020000Z/summary.md', 'yesterday');
  const { summary } = await job('nightly nightly.yaml');
  expect(summary).toContain('stopping');
  expect(summary).not.toContain('yesterday');
});

test.each([
  ['true', ['a1']],
  ['false', []],
])('if it is %s that the job runs on the default branch, the fixed bugs are %j', async (isDefault, ids) => {
  const bugs = [{ id: 'a1', state: 'fixed', fixed: { at: 'now' }, sighting: { sentence: '' } }];
  const { job, write } = runnerWith(`(await import('node:fs')).writeFileSync('store/nights/1/summary.md', '# GREEN');`);
  write('project/store/nights/1/summary.json', JSON.stringify({ startedAt: 'now', bugs }));
  const { outputs } = await job('nightly nightly.yaml', { BALLOTPROOF_IS_DEFAULT_BRANCH: isDefault });
  expect(JSON.parse(outputs['fixed-bugs'] ?? '')).toMatchObject(ids.map((id) => ({ id })));
});

test('a re-run of an old job gives no workflow a ticket to move', async () => {
  const bugs = [
    { id: 'a1', state: 'fixed', fixed: { at: 'now' }, sighting: { sentence: '' } },
    { id: 'b2', state: 'new', sighting: { sentence: '' } },
  ];
  const { job, write } = runnerWith(`(await import('node:fs')).writeFileSync('store/nights/1/summary.md', '# RED');`);
  write('project/store/nights/1/summary.json', JSON.stringify({ startedAt: 'now', bugs }));
  const { outputs } = await job('nightly nightly.yaml', { BALLOTPROOF_IS_OUTDATED: 'true' });
  expect(['new', 'open', 'fixed'].map((kind) => outputs[`${kind}-bugs`])).toEqual(['[]', undefined, '[]']);
});

test.each([
  ['project', true],
  ['.', true],
  ['stubs', false],
])(
  'Git accepts a checkout of another user only in the workspace (%s), and keeps its settings',
  async (workspace, isAccepted) => {
    const { job, write, folder, project } = runnerWith(`
    const { execSync } = await import('node:child_process');
    execSync('git status && git clone "$PWD" ../clone && git config user.name', { stdio: 'inherit' });`);
    const settings = '[user]\nname = Somebody\n';
    write('home/.gitconfig', settings);
    execFileSync('git', ['init', '--quiet', project]);
    const { log } = await job('hunt', {
      GIT_TEST_ASSUME_DIFFERENT_OWNER: '1',
      GIT_CONFIG_NOSYSTEM: '1',
      GIT_CONFIG_GLOBAL: undefined,
      GITHUB_WORKSPACE: join(folder, workspace),
      HOME: join(folder, 'home'),
    });
    expect(log).toContain(isAccepted ? 'Somebody' : 'safe.directory');
    expect(readFileSync(join(folder, 'home/.gitconfig'), 'utf8')).toBe(settings);
  },
);

test.each([
  ['', 'localhost,127.0.0.1'],
  ['.example', '.example,localhost,127.0.0.1'],
  ['*', '*'],
])('behind a proxy with the exceptions "%s", the nodes reach each other directly', async (given, hosts) => {
  const { job } = runnerWith('console.log(process.env.no_proxy || process.env.NO_PROXY)');
  const { summary } = await job('hunt', { http_proxy: 'http://127.0.0.1:1', no_proxy: undefined, NO_PROXY: given });
  expect(summary).toContain(`\n${hosts}\n`);
});

test('a long report with a fence in it stays in its block, and fits into a summary', async () => {
  const { summary } = await runnerWith('console.log("```\\n" + "€".repeat(400_000))').job('hunt');
  expect(summary).toMatch(/^# .*\n\n````text\n```\n€+\n… The log of the job has the rest.\n````\n$/);
  expect(Buffer.byteLength(summary)).toBeLessThan(2 ** 20);
});

test('a cancelled job lets its command write a report', async () => {
  const { job } = runnerWith(`
    const timer = setInterval(() => {}, 1000);
    process.on('SIGINT', () => { console.log('the runs so far'); clearInterval(timer); process.exitCode = 2; });
    console.error('ready');`);
  const ended = await job('hunt', {}, (child) =>
    child.stdout?.on('data', (text) => String(text).includes('ready') && child.kill('SIGINT')),
  );
  expect(ended).toMatchObject({ status: 2, summary: expect.stringContaining('the runs so far') });
});

/** A stub that continues the night `1`, announces a failure, and says much more. */
const failingNight = `
  import { writeFileSync } from 'node:fs';
  for (const file of ['summary.md', 'summary.json', 'junit.xml']) writeFileSync('store/nights/1/' + file, '# RED');
  console.error('run 3 has failed: a lost write' + '\\nprogress'.repeat(50));`;
/** Runs until nobody reads its output. */
const lingering = `setInterval(() => process.stderr.write(' '), 100);`;
const bothParts = /^# Ballotproof did not finish[^]*a lost write[^]*^# RED/m;
const filesIn = (archive = ''): string => execFileSync('tar', ['-tf', archive], { encoding: 'utf8' });

test('a job that GitHub has to kill has its summary, its caches and its archive', async () => {
  const { job, write, folder } = runnerWith(`
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => console.error(signal));${failingNight}${lingering}`);
  write('project/store/nights/1/summary.md', '# UNKNOWN');
  const started = Promise.withResolvers<Subprocess['kill']>();
  const ending = job('nightly', {}, (child) => started.resolve(child.kill.bind(child)));
  const kill = await started.promise;
  for (const [shown, signal] of [
    ['progress', 'SIGINT'],
    ['SIGINT', 'SIGTERM'],
    ['SIGTERM', 'SIGKILL'],
  ] as const) {
    await expect.poll(() => readFileSync(join(folder, 'summary'), 'utf8')).toContain(shown);
    kill(signal);
  }
  const { summary, outputs } = await ending;
  expect(summary).toMatch(bothParts);
  expect(outputs).toMatchObject({ status: '255', 'has-nights': 'true' });
  expect(filesIn(outputs['archive'])).toContain('store/nights/1/junit.xml');
});

test('the archive has the logs of an unfinished run, but nothing that its nodes have written', async () => {
  const { job, write } = runnerWith('');
  const kept = [
    ...['plan.json', 'results.json', 'nodes/n1/node.log', 'commands/1-check.log'].map((name) => `set/killed/${name}`),
    ...['observations.json', 'results.json', 'nodes/n1/data/settings'].map((name) => `set/whole/${name}`),
    'checks/1/run-1/set/killed/nodes/n1/node.log',
  ];
  const ofNodes = ['data/settings', 'disk.img', 'two\nlines', 'back\\slash*'].map((name) => `nodes/n1/${name}`);
  const others = [
    ...[...ofNodes, 'cores/n1-kv-7/core', 'commands/history.json'].map((name) => `set/killed/${name}`),
    'checks/1/nodes/n1/data/settings',
    'checks/1/run-1/set/killed/nodes/n1/data/settings',
  ];
  for (const name of [...kept, ...others]) write(`project/store/${name}`, '');
  const files = filesIn((await job('hunt')).outputs['archive']).match(/(?<=^store\/).*[^/\n]$/gm);
  expect(files?.toSorted()).toEqual(kept.toSorted());
});

test('the job reports a killed command whose programs keep its output open', async () => {
  const { job, write } = runnerWith(`${failingNight}
    (await import('node:child_process')).spawn(process.execPath, ['-e', "${lingering}"], { stdio: 'inherit' });
    process.kill(process.pid, 'SIGKILL');`);
  write('project/store/nights/1/suite.yaml', '');
  expect(await job('nightly')).toMatchObject({ status: 137, summary: expect.stringMatching(bothParts) });
});

test('a job that can write neither its log nor its summary keeps the status of its command', async () => {
  const { job, folder } = runnerWith('console.log("UNKNOWN"); process.exitCode = 2;');
  const ended = await job('hunt', { GITHUB_STEP_SUMMARY: join(folder, 'gone/summary') }, (child) =>
    child.stdout?.destroy(),
  );
  expect(ended).toMatchObject({ status: 2, outputs: { status: '2' } });
});

test.each([
  ['valid', 'the passed runs', ['store/hunts/1/hunt.html', 'store/tries/invalid/plan.json']],
  ['invalid', 'all runs', ['store/hunts/1/hunt.html']],
])('if the disk has no room for the %s run, the archive lacks %s', async (large, lacks, files) => {
  const { job, write } = runnerWith('');
  write('stubs/tar', '#!/bin/sh\nulimit -f 20\nexec /bin/tar "$@"\n');
  write('project/store/hunts/1/hunt.html', '');
  for (const verdict of ['valid', 'invalid']) {
    write(`project/store/tries/${verdict}/plan.json`, verdict === large ? randomBytes(100_000).toString('hex') : '');
    write(`project/store/tries/${verdict}/summary.txt`, `${verdict.toUpperCase()}: …`);
  }
  const { summary, outputs } = await job('hunt');
  expect(summary).toContain(`It lacks ${lacks}`);
  expect(
    filesIn(outputs['archive'])
      .match(/.*(?:plan\.json|html)$/gm)
      ?.toSorted(),
  ).toEqual(files);
});

test('outside of GitHub, the summary goes into the store, and the machine stays as it is', async () => {
  const { job, project, folder, sudoCalls } = runnerWith('console.log("the report"); process.exitCode = 1;');
  const names = ['RUNNER_ENVIRONMENT', 'RUNNER_TEMP', 'GITHUB_STEP_SUMMARY', 'GITHUB_OUTPUT', 'BALLOTPROOF_JOB_NAME'];
  const ended = await job('hunt', Object.fromEntries(names.map((name) => [name, undefined])));
  expect(ended).toEqual({ status: 1, log: 'the report', summary: '', outputs: {} });
  expect(readFileSync(join(project, 'store/job-summary.md'), 'utf8')).toContain('the report');
  expect([sudoCalls(), existsSync(join(folder, 'ballotproof-job.tar.gz'))]).toEqual(['', false]);
});

test.each([
  [1, 'VALID   a\nUNKNOWN b\nINVALID c\nINVALID d', 'INVALID c'],
  [2, 'VALID   a\nUNKNOWN b', 'UNKNOWN b'],
  [254, 'VALID   a\nREFUSED b: 5%', 'REFUSED b: 5%25'],
  [1, `INVALID: a long\n${' '.repeat(14)}sentence\nSteps:      1.`, 'INVALID: a long sentence'],
  [1, 'INVALID: 1 new finding.\nNew:        n1 crashed', 'INVALID: 1 new finding. n1 crashed'],
  [1, 'INVALID as register\nViolation:  Stale read', 'INVALID as register: Stale read'],
])('the annotation quotes the line that caused the status %i', async (status, report, line) => {
  const { log } = await runnerWith(`console.log(${JSON.stringify(report)}); process.exitCode = ${status};`).job(
    'check',
  );
  expect(/^::error .*::(.*)/m.exec(log)?.[1]).toBe(line);
});

test('the runner takes no output for a command', async () => {
  const { job } = runnerWith(
    `console.error('::notice::a'); process.stdout.write('INVALID: ##[notice]b'); process.exitCode = 1;`,
  );
  const { log } = await job('hunt');
  expect(log).toContain('::notice::a');
  expect(log.replace(/^::stop-commands::(\S+)\n[^]*\n::\1::\n/, '')).toBe(
    '::error title=Ballotproof found a problem (exit status 1)::INVALID: ## [notice]b',
  );
});
