import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { searchCommit } from '#harness/nightly';
import { programOrigin } from '#systems';
import { callBallotproof } from '../testing/call-ballotproof.ts';

const clients = 'nodes: 1\nregister: { read: "GET /{key}", write: "PUT /{key} {value}" }\n';
const program = `${clients}process: exec ./server {port} {data}\n`;
const build = 'build: cc -DLOSES_WRITES_IN_KILL=0 -DCRASHES_AT_START=0 -DDROPS_WRITES=0 -o server kv.c\n';
const source = readFileSync(join(import.meta.dirname, '../testing/tiny-store.c'), 'utf8');

/** A repository with its definition in the folder `kv`, and a commit for each value of FORGETS_IN_PAUSE. Only the last has the definition. */
function repositoryWith(values: readonly string[], definition: string) {
  const folder = realpathSync(testFolder('ballotproof-history-'));
  const [root, temporary] = [join(folder, 'project'), join(folder, 'tmp')];
  for (const path of [join(root, 'kv'), temporary]) mkdirSync(path, { recursive: true });
  vi.stubEnv('TMPDIR', temporary);
  onTestFinished(() => void vi.unstubAllEnvs());
  const user = ['-c', 'user.name=test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false'];
  const git = (...args: readonly string[]): string =>
    execFileSync('git', [...user, ...args], { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();
  git('init', '--quiet');
  const commits = values.map((value, at) => {
    writeFileSync(join(root, 'kv/kv.c'), `// ${at}\n#define FORGETS_IN_PAUSE ${value}\n${source}`);
    if (at === values.length - 1) writeFileSync(join(root, 'kv/kv.yaml'), definition);
    git('add', '--all');
    git('commit', '--quiet', '--message', `change ${at}`);
    return git('rev-parse', 'HEAD').slice(0, 7);
  });
  const testPath = join(folder, 'test.yaml');
  const writeTest = (project: string, environment = 'sim'): void => {
    const steps =
      'options: { rate: 100, nemesis-interval: 0.5 }\nrounds: 2\nsteps: [{ fault: pause, wait: 300ms }, none]';
    writeFileSync(
      testPath,
      `system: ${project}/kv/kv.yaml\nenvironment: ${environment}\n${steps}\nfailure: Lost or stale data\n`,
    );
  };
  writeTest('project');
  const bisect = (...words: readonly string[]) =>
    callBallotproof('bisect', testPath, '--store', join(folder, 'store'), ...words);
  const leftovers = (): readonly string[] =>
    readdirSync(temporary).filter((name) => name.startsWith('ballotproof-bisect-'));
  return { folder, root, git, commits, testPath, writeTest, bisect, leftovers };
}

test('the search names the commit, goes on where it stopped, and leaves the repository alone', {
  tags: ['simulator', 'cc'],
  timeout: 300_000,
}, async () => {
  const { root, commits, bisect, leftovers } = repositoryWith(['0', '1', '1 +* x', '1'], program + build);
  writeFileSync(join(root, '.git/hooks/post-checkout'), `#!/bin/sh\ntouch ${root}/hooked\n`, { mode: 0o755 });
  writeFileSync(join(root, 'kv/kv.c'), 'work in progress');
  const files = (): readonly unknown[] =>
    globSync(['**', '.git/**'], { cwd: root, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => [parentPath, name, readFileSync(join(parentPath, name), 'latin1')]);
  const before = files();
  expect(await bisect('--time-limit', '1s')).toMatchObject({
    status: 2,
    stdout: expect.stringMatching(/^UNKNOWN: [^]*^Go on: /m),
  });

  const { status, stdout, stderr } = await bisect();
  expect(unwrapped(stdout), stderr).toMatch(
    new RegExp(
      `^FOUND: Brought by ${commits[1]} "change 1": its test fails \\d+ of \\d+ runs there, and 0 of \\d+ on ${commits[0]}\\.`,
    ),
  );
  expect([status, files(), leftovers()]).toEqual([0, before, []]);
  expect(await bisect()).toEqual({ status, stdout, stderr: '' });
});

test("each commit starts in its own way and gets today's checks, so one that only adds a check is not blamed", {
  tags: ['simulator', 'cc'],
}, async () => {
  const logging = (options: string): string =>
    `${clients}process: echo checksum mismatch; exec ./server ${options}\n${build}`;
  const { root, git, testPath, bisect } = repositoryWith(['0'], logging('{port} {data}'));
  // Today's command would not start the first commit.
  writeFileSync(join(root, 'kv/options'), '');
  writeFileSync(join(root, 'kv/kv.yaml'), `${logging('{port} {data} < options')}alarms: [checksum mismatch]\n`);
  git('add', '--all');
  git('commit', '--quiet', '--message', 'Watch the log');
  execFileSync('/bin/sh', ['-c', build.replace('build: ', '')], { cwd: join(root, 'kv') });
  const steps = 'system: project/kv/kv.yaml\noptions: { time-limit: 1 }\nsteps: []\n';
  writeFileSync(testPath, steps);
  const { files } = JSON.parse(
    (await callBallotproof('retest', testPath, '--json', '--store', `${root}-store`)).stdout,
  );
  writeFileSync(testPath, `${steps}failure: ${JSON.stringify(files[0].violations[0].kind)}\nfailed: 5 of 5 runs\n`);
  expect(JSON.parse((await bisect('--json')).stdout)).toMatchObject({ end: { kind: 'older' } });
});

test("a commit whose nodes read a file of the user's checkout is refused", { tags: ['simulator', 'cc'] }, async () => {
  const reading = `${clients}process: head -1 $TODAY/kv.c; exec ./server {port} {data}\n${build}`;
  const { root, commits, bisect } = repositoryWith(['0', '1'], reading);
  vi.stubEnv('TODAY', join(root, 'kv'));
  expect(await bisect()).toMatchObject({
    status: 254,
    stderr: expect.stringContaining(`the nodes of ${commits[0]} have read kv/kv.c from your checkout`),
  });
});

test('a build that never ends is stopped at the deadline, and says nothing about its commit', async () => {
  const { testPath, leftovers } = repositoryWith(['0', '1'], `${program}build: sleep 600\n`);
  const request = { testPath, bad: 'HEAD', state: null, signal: new AbortController().signal, originOf: programOrigin };
  const search = await searchCommit({ ...request, deadline: performance.now() + 3000 });
  expect([search.tallies, search.end, search.obstacle, leftovers()]).toEqual([{}, null, null, []]);
});

test.each([
  ['a program that is not in Git', program, 'runs kv/server, which is not in Git. Add the command'],
  ['an installed program', `${clients}process: exec sleep {port}\n`, 'runs no program from its repository'],
  [
    'a build that fails',
    `${program}build: echo no compiler >&2; exit 3\n`,
    'does not run: the build ended with status 3: no compiler.',
  ],
  [
    'a build that prints passwords',
    `${program}environment: { DB_PASSWORD: open-sesame }\nbuild: echo no open-sesame at https://ci:$((6 * 7))nd-one@packages >&2; exit 3\n`,
    'status 3: no [DB_PASSWORD] at https://ci:[URL_PASSWORD]@packages.',
  ],
  ['a fixed image', `${clients}image: kv:1\nport: 80\n`, 'runs the image kv:1, which no commit changes'],
  ['a build that would replace an image', `${clients}image: kv:1\nport: 80\nbuild: exit 1\n`, '$BALLOTPROOF_IMAGE'],
])('%s is refused', async (_, definition, reason) => {
  const { root, bisect, writeTest, leftovers } = repositoryWith(['0', '1'], definition);
  writeFileSync(join(root, 'kv/server'), '', { mode: 0o755 });
  if (definition.includes('image:')) writeTest('project', 'docker');
  expect(await bisect()).toMatchObject({ status: 254, stderr: expect.stringContaining(reason) });
  expect(leftovers()).toEqual([]);
});

test("a setting that names today's program is refused", async () => {
  const definition = `${clients}settings: { program: ./server }\nprocess: exec {program} {port} {data}\n${build}`;
  const { root, testPath, bisect } = repositoryWith(['0', '1'], definition);
  appendFileSync(testPath, `set: { program: ${root}/kv/server }\n`);
  expect(await bisect()).toMatchObject({ status: 254, stderr: expect.stringContaining("would run today's files") });
});

test('a shallow clone and wrong commits get a remedy', async () => {
  const { folder, root, git, commits, bisect, writeTest } = repositoryWith(['0', '1'], program + build);
  const refusal = async (...words: readonly string[]): Promise<string> => {
    const { status, stderr } = await bisect(...words);
    return `${status} ${stderr}`;
  };
  expect(await refusal('--bad', 'nowhere')).toMatch(/^254 .* has no commit "nowhere"/);
  expect(await refusal('--bad', 'HEAD^', '--good', 'HEAD')).toMatch(/^254 the good commit has to be older/);
  git('clone', '--quiet', '--depth', '1', `file://${root}`, join(folder, 'clone'));
  writeTest('clone');
  for (const bad of commits) expect(await refusal('--bad', bad)).toMatch(/^254 .*shallow.*git fetch --unshallow/);
});

test('a later search builds the skipped commits again, and outlives the commits that it was given', async () => {
  const { folder, git, testPath, bisect } = repositoryWith(
    ['0', '1'],
    `${program}build: head -1 kv.c >> $TMPDIR/built; exit 1\n`,
  );
  await bisect();
  const request = { testPath, bad: 'HEAD', state: null, signal: new AbortController().signal, originOf: programOrigin };
  const fresh = await searchCommit({ ...request, deadline: 0 });
  const tallies = {
    [fresh.bad]: { failed: 9, passed: 0, spoiled: 0 },
    [git('rev-parse', 'HEAD^')]: { failed: 0, passed: 0, spoiled: 8 },
  };
  const [stored = ''] = globSync(join(folder, 'store/bisect/*'));
  const vanished = 'f'.repeat(40);
  for (const commits of [{ bad: vanished }, { good: vanished }]) {
    writeFileSync(join(stored, 'search.json'), JSON.stringify({ ...fresh, ...commits, tallies, failingSeed: 1 }));
    rmSync(join(folder, 'tmp/built'));
    await bisect();
    expect(readFileSync(join(folder, 'tmp/built'), 'utf8')).toMatch(/^\/\/ 0\n/);
  }
});

test('"clean" removes the checkout of a killed search, and leaves that of a living one', async () => {
  const { folder, root, testPath, leftovers } = repositoryWith(
    ['0', '1'],
    `${program}build: touch $TMPDIR/builds; sleep 600\n`,
  );
  writeFileSync(join(root, 'kv/.env'), 'TOKEN=secret');
  const store = ['--store', join(folder, 'store')];
  const command = [join(import.meta.dirname, '../../bin/ballotproof.mjs'), 'bisect', testPath, ...store];
  const search = spawn(process.execPath, command, { stdio: 'ignore' });
  onTestFinished(() => void search.kill('SIGKILL'));
  await expect.poll(() => existsSync(join(folder, 'tmp/builds'))).toBe(true);
  await callBallotproof('clean', ...store);
  expect(leftovers()).toHaveLength(1);
  search.kill('SIGKILL');
  await once(search, 'exit');
  expect((await callBallotproof('clean', ...store)).stdout).toContain('removed leftover checkout');
  expect(leftovers()).toEqual([]);
});

test('a store that cannot be written is refused', async () => {
  const { testPath } = repositoryWith(['0'], program + build);
  expect(await callBallotproof('bisect', testPath, '--store', join(testPath, 'store'))).toMatchObject({
    status: 254,
    stderr: expect.stringMatching(/^the store .* cannot be written: .* Choose another --store\.\n$/),
  });
});
