import {
  chownSync,
  cpSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { asUser } from '#harness/cluster/testing';
import { asNobody, nobody, withoutUserNamespaces } from '../../cli/testing/laptop-user.ts';

// The user `nobody` may use the engine, but cannot simulate. The case needs root.

const root = join(import.meta.dirname, '../..');
const program = join(root, 'bin/ballotproof.mjs');
const simulated = '--system ./my-kv-process.yaml --environment sim';
const withPower = '--nemesis power@n1 --nemesis-interval 1 --time-limit 2 --rate 30 --op-timeout 0.5';
const failing = `run register ${simulated} --seed 1 ${withPower}`;
const moves = 'the command starts again in a privileged container';
let folder = '';
const at = (path: string): string => join(folder, path);

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'ballotproof-moved-'));
  cpSync(join(root, 'examples/systems'), at('project'), { recursive: true });
  const server = at('project/my-kv/server.py');
  writeFileSync(server, readFileSync(server, 'utf8').replace('os.fsync(log.fileno())', 'pass'));
  for (const name of ['home', 'tmp']) mkdirSync(at(name));
  for (const name of ['', 'project', 'home', 'tmp']) chownSync(at(name), nobody, nobody);
  await execa(process.execPath, [program, '--version']); // makes the bundles, which the other user may not write
}, 300_000);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

type Manner = Readonly<{ before?: readonly string[]; env?: Readonly<Record<string, string>>; input?: string }>;

function start(line: string, { before = [...withoutUserNamespaces, ...asNobody()], env, input }: Manner = {}) {
  const command = [process.execPath, program, ...line.split(' ')];
  // `script` gives the command a terminal.
  const [file = '', ...args] = [
    ...before,
    ...(input === undefined ? command : ['script', '-qec', command.join(' '), '/dev/null']),
  ];
  const variables = { PATH: '/usr/local/bin:/usr/sbin:/usr/bin:/bin', HOME: at('home'), TMPDIR: at('tmp'), ...env };
  return execa(file, args, { cwd: at('project'), env: variables, extendEnv: false, reject: false, input: input ?? '' });
}

async function containers(): Promise<readonly unknown[]> {
  const { docker } = await engineOrThrow();
  return docker.listContainers({ all: true, filters: { label: [`ballotproof.directory=${at('project')}`] } });
}

test.each([failing, `hunt ${simulated}`, `systems check ./my-kv-process.yaml --environment sim`])(
  'without a terminal and without consent, "%s" is refused in one line',
  async (line) => {
    const { exitCode, stdout, stderr } = await start(line);
    expect([exitCode, stdout, stderr]).toEqual([
      254,
      '',
      expect.stringMatching(/^.*may not make them.*add --privileged\.$/),
    ]);
  },
);

test('doctor says that simulations move', async () => {
  const rows = (await start('doctor')).stdout.replaceAll(/\n +/g, ' ');
  expect(rows).toMatch(/^environment sim +untried .*move into a privileged container/m);
}, 300_000);

test('a seed gives the same run in the container as outside, and its failure replays in both', async () => {
  const inside = await start(`${failing} --privileged --json --store inside`);
  expect([inside.exitCode, inside.stderr]).toEqual([1, expect.stringContaining(moves)]);
  const { directory } = JSON.parse(inside.stdout) as { directory: string };
  expect(directory).toContain(at('project/inside/register/'));
  const paths = readdirSync(at('project/inside'), { recursive: true, encoding: 'utf8' });
  expect(paths.filter((path) => lstatSync(at(`project/inside/${path}`)).uid !== nobody)).toEqual([]);

  const outside = await start(`${failing} --store outside`, { before: asNobody() });
  expect([outside.exitCode, outside.stderr]).toEqual([1, expect.not.stringContaining(moves)]);
  const traces = ['inside', 'outside'].map((store) =>
    readFileSync(at(`project/${store}/latest/history.jsonl`), 'utf8'),
  );
  expect(traces[0]).toBe(traces[1]);

  for (const command of ['replay', 'shrink'])
    expect((await start(`${command} outside/latest`)).stderr).toMatch(/^.*add --privileged\.$/);
  const there = await start('replay outside/latest', { env: { BALLOTPROOF_PRIVILEGED: 'yes' } });
  expect([there.exitCode, there.stderr]).toEqual([1, expect.stringContaining(moves)]);
  expect(there.stdout).toMatch(/^INVALID: the same run/);
  expect((await start('replay inside/latest', { before: asNobody() })).stdout).toMatch(/^INVALID: the same run/);
  expect(await containers()).toEqual([]);
}, 600_000);

test('the capabilities of the container are enough without any user namespace', async () => {
  const before = [...withoutUserNamespaces, ...asUser(`${nobody}:${nobody}`, [])];
  const { stdout, stderr } = await start('replay outside/latest', {
    before,
    env: { BALLOTPROOF_CONTROLLER: 'stand-in' },
  });
  expect(stdout, stderr).toMatch(/^INVALID: the same run/);
}, 300_000);

test('a terminal is asked once', async () => {
  const env = { XDG_CONFIG_HOME: at('home/asked') };
  const first = await start('replay outside/latest', { env, input: 'y\n' });
  expect([first.exitCode, first.stdout]).toEqual([1, expect.stringMatching(/\[y\/n\][^]*INVALID: the same run/)]);
  expect((await start('replay outside/latest', { env })).stdout).toMatch(/^INVALID: the same run/);
}, 300_000);

test('a night moves as a whole', async () => {
  writeFileSync(
    at('project/night.yaml'),
    `tests:\n  - hunt ${simulated} --seeds 1 --workers 1 --no-explain --nemesis none\n`,
  );
  const { stdout, stderr } = await start('nightly night.yaml --time-limit 15s --store night --privileged');
  expect(stderr.split(moves), stderr).toHaveLength(2);
  expect(stdout + stderr).toMatch(/\bvalid\b/i);
}, 300_000);

test.each(['SIGINT', 'SIGKILL'] as const)(
  'after %s the container is removed',
  async (signal) => {
    const command = start(`run register ${simulated} --nemesis none --time-limit 1h --store ${signal} --privileged`);
    await vi.waitFor(() => statSync(at(`project/${signal}/latest/nodes/n1`)), { timeout: 60_000, interval: 200 });
    expect(await containers()).toHaveLength(1);
    command.kill(signal);
    const { stderr } = await command;
    expect(stderr.includes('stopping: ')).toBe(signal === 'SIGINT');
    await vi.waitFor(async () => expect(await containers()).toEqual([]), { timeout: 90_000, interval: 200 });
  },
  300_000,
);
