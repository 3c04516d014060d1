import { execFileSync, type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import type { ExportedRun } from '#harness/search/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

const top = realpathSync(suiteFolder('ballotproof-report-'));
const secret = 'zq81-kk27-pw55';
const register = 'nodes: 1\nregister: { read: "GET /{key}", write: "PUT /{key} {value}" }\n';
const options = 'run register --nemesis none --time-limit 1 --rate 10 --concurrency 1 --seed 1'.split(' ');

function folder(...names: readonly string[]): string {
  mkdirSync(join(top, ...names), { recursive: true });
  return join(top, ...names);
}

/** Runs a command as `npx` does, for a user with a home, a folder of programs, and an unused one. */
function as(user: string, cwd: string, ...words: readonly string[]): SpawnSyncReturns<string> {
  const ofNpx = [join(import.meta.dirname, '../node_modules/.bin'), '/node_modules/.bin'];
  const PATH = [...ofNpx, folder(user, 'home', 'toolbox'), folder(user, 'programs'), '/usr/bin', '/bin'].join(':');
  const env = { PATH, HOME: folder(user, 'home'), USER: user, TOKEN: secret };
  const bin = join(import.meta.dirname, '../bin/ballotproof.mjs');
  return spawnSync(process.execPath, [bin, ...words], { cwd, env, encoding: 'utf8', timeout: 100_000 });
}

/** Makes a failing run, exports it, unpacks it, and checks that no member has private text. */
function exported(
  name: string,
  definition: string,
  environment: string,
): ExportedRun & Readonly<{ root: string; text: string }> {
  const project = folder('annika', name);
  writeFileSync(join(project, 'kv.yaml'), `${register}${definition}\n`);
  const run = as('annika', project, ...options, '--system', join(project, 'kv.yaml'), '--environment', environment);
  expect(run.status, run.stderr).toBe(1);
  const { status, stdout, stderr } = as(
    'annika',
    project,
    'export',
    'store/latest',
    '--out',
    `${name}.tar.gz`,
    '--json',
  );
  expect(status, stderr).toBe(0);
  const result: ExportedRun = JSON.parse(stdout);
  execFileSync('tar', ['-xzf', result.archive, '-C', folder('boris')]);
  const root = join(top, 'boris', name);
  const trace = result.members.includes('run/trace.gz') ? gunzipSync(readFileSync(join(root, 'run/trace.gz'))) : '';
  const all = gunzipSync(readFileSync(result.archive)).toString('latin1') + trace.toString('latin1');
  expect(
    all.match(new RegExp(`.{0,40}(?:${top}|annika|toolbox|ballotproof-export|${secret}).{0,40}`))?.[0],
  ).toBeUndefined();
  return { ...result, root, text: readFileSync(join(root, 'README.md'), 'utf8') };
}

describe('an exported run', { tags: ['simulator', 'python3', 'cc'] }, () => {
  const program = join(folder('annika', 'programs'), 'forgetful');
  beforeAll(() => {
    // Like a stack trace, its log names the place where it was built.
    const source = readFileSync(join(import.meta.dirname, 'testing/forgetful-store.c'), 'utf8');
    const input = source.replace('"forgets write', `"annika at ${top}/annika/home/kv.c forgets write`);
    execFileSync('cc', ['-x', 'c', '-o', program, '-'], { input });
  });

  test('is the same run for another user who has its program', () => {
    const { root, text, members, trial } = exported('plain', 'process: exec forgetful {port}', 'sim');
    expect(trial).toEqual({ reason: null });
    expect(members).toEqual(expect.arrayContaining(['run/packets.pcapng', 'run/messages.txt', 'run/project/kv.yaml']));
    expect(text).toMatch(/^! +[\d.]+ s {2}client \d+ reads r\d on n1: gets null/m);
    expect(text).toMatch(/`forgetful`: put it on your `PATH`\. SHA-256 `[\da-f]{64}`/);
    expect(text).toContain('`npx ballotproof shrink run`');
    expect(readFileSync(join(root, 'run/nodes/n1/node.log'), 'utf8')).toContain('someone at ~/kv.c forgets write 1');
    copyFileSync(program, join(folder('boris', 'programs'), 'forgetful'));
    const { stdout, stderr } = as('boris', root, 'replay', 'run');
    expect(stdout, stderr).toMatch(/^INVALID: the same run/);
  }, 120_000);

  test('has neither the secrets of its definition nor its messages, and only names its binary', () => {
    const project = folder('annika', 'secret');
    copyFileSync(program, join(project, 'server'));
    const definition = `secrets: [TOKEN]\nprocess: exec ${project}/server {port} 2\n# TOKEN is ${secret}`;
    const { text, members, missing, trial } = exported('secret', definition, 'sim');
    expect([trial, missing]).toEqual([{ reason: null }, ['run/project/server']]);
    expect(members.filter((member) => /packets|messages|server/.test(member))).toEqual([]);
    expect(text).toContain('Set `TOKEN` in the environment');
  }, 120_000);

  test('of real nodes has the script that its definition names', () => {
    writeFileSync(join(folder('annika', 'real'), 'start.sh'), 'echo "data in $2"\nexec forgetful "$1"\n');
    const { root, members } = exported('real', 'process: exec sh start.sh {port} {data}', 'process');
    expect(members).toContain('run/project/start.sh');
    expect(readFileSync(join(root, 'run/nodes/n1/node.log'), 'utf8')).toContain('data in run/nodes/n1/data');
    copyFileSync(program, join(folder('boris', 'programs'), 'forgetful'));
    const { stdout, stderr } = as('boris', root, 'replay', 'run', '--tries', '1');
    expect(stdout, stderr).toMatch(/^INVALID: failed 1 of 1 time/);
  }, 120_000);
});

test.each([
  [[top], /is not the directory of a run/],
  [[top, '--out', 'bug.zip'], /--out bug.zip: give the name of a file such as bug.tar.gz/],
])('export %j is refused', async (words, sentence) => {
  expect(await callBallotproof('export', ...words)).toMatchObject({
    status: 254,
    stderr: expect.stringMatching(sentence),
  });
});
