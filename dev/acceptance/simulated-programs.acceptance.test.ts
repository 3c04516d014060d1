import { once } from 'node:events';
import { existsSync, globSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { fileTextOrNull, unwrapped } from '#foundation';
import { type Ended, type Started, startBallotproof } from '../../cli/testing/start-ballotproof.ts';
import { wholeSummary } from '../../cli/testing/whole-summary.ts';
import { programs, python } from '../../harness/cluster/simulated/testing/simulate.ts';

const examples = join(import.meta.dirname, '../../examples/systems');
const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
const calm = '--nemesis none --rate 30 --time-limit';
const patience = { timeout: 120_000 };

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-simulated-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

function simulate(system: string, options: string, store: string = newFolder()): Started {
  const run = `run register --environment sim --seed 1 ${options}`.split(' ');
  const started = startBallotproof(...run, '--system', system, '--store', store);
  onTestFinished(() => void started.child.kill('SIGKILL'));
  return started;
}

/** Simulates a definition with one node, and stores the run in `folder`. */
function simulateDefined(folder: string, definition: object, options: string): Started {
  const system = join(folder, 'refused.yaml');
  writeFileSync(system, JSON.stringify({ nodes: 1, ...definition }));
  return simulate(system, options, folder);
}

/** `plan`: the deed, the moment and the outside port of refused_server.py. */
function server(folder: string, plan: string): string {
  return `exec ${python()} -S ${join(programs, 'refused_server.py')} {port} ${plan} ${folder}`;
}

/** The processes that have the folder in their command line or their mounts, as all those of a simulation have. */
function processesOf(folder: string): readonly string[] {
  const has = (path: string): boolean => {
    try {
      return fileTextOrNull(path)?.includes(basename(folder)) === true;
    } catch {
      return false; // it is ending
    }
  };
  return readdirSync('/proc').filter(
    (pid) => /^\d+$/.test(pid) && (has(`/proc/${pid}/cmdline`) || has(`/proc/${pid}/mountinfo`)),
  );
}

async function outsidePort(): Promise<Readonly<{ port: number; connections: () => number }>> {
  let connections = 0;
  const listener = createServer((socket) => {
    connections += 1;
    socket.destroy();
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void listener.close());
  await once(listener, 'listening');
  return { port: (listener.address() as AddressInfo).port, connections: () => connections };
}

function expectRefusal(folder: string, { status, stdout, stderr }: Ended, sentence: string): void {
  expect(stderr.trimEnd().split('\n').at(-1)).toMatch(new RegExp(`^refused cannot be simulated: ${sentence}`));
  expect({ status, stdout }).toEqual({ status: 254, stdout: '' });
  expect(existsSync(join(folder, 'latest/results.json'))).toBe(false);
  expect(processesOf(folder)).toEqual([]);
}

function expectCause({ status, stdout, stderr }: Ended, sentence: string): void {
  expect(stderr.trimEnd().split('\n').at(-1)).toMatch(new RegExp(`Unlike on a real machine, ${sentence}`));
  expect({ status, stdout }).toEqual({ status: 254, stdout: '' });
}

describe('in the simulator', { tags: ['simulator', 'python3'] }, () => {
  const outside = 'got ECONNREFUSED for 127.0.0.1:PORT, which is outside the simulated cluster';
  const unsupported = 'uses the system call vhangup, which is not simulated';

  test.each([
    ['spin', 'thread', 'spins: its thread \\d+ \\(python\\S*, in \\S+ of \\S+\\) .* without a system call'],
    ['count_ticks', 'start', 'spins: .* reads the time stamp counter in a loop'],
    ['look', 'start', 'spins: .* looks for files in a loop'],
    ['call', 'middle', unsupported],
    ['call', 'sigterm', unsupported],
  ])('a server that does "%s" at "%s" gets one line and no verdict', async (deed, moment, sentence) => {
    const folder = newFolder();
    const definition = { process: server(folder, `${deed} ${moment} 0`), register };
    const ended = await simulateDefined(folder, definition, `${calm} 4`).ended;
    expectRefusal(folder, ended, `python\\S* on n1 ${sentence}`);
  });

  test('a server that spins at its last stop is killed, and gets a verdict with a note', async () => {
    const folder = newFolder();
    const store = `${python()} -S ${join(examples, 'my-kv/server.py')} {node} {port} {nodes} {data}`;
    const definition = {
      process: `${store} & ${server(folder, 'count_ticks sigterm 0').replace('{port}', '0')}`,
      register: { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' },
    };
    const { status, stdout, stderr } = await simulateDefined(folder, definition, `${calm} 1`).ended;
    expect(unwrapped(stdout), stderr).toMatch(/ python\S* on n1 spun after the last SIGTERM, and was killed/);
    expect(status).toBe(0);
  });

  test('a server that dials a closed port and carries on gets a verdict with a note', async () => {
    const folder = newFolder();
    const { port, connections } = await outsidePort();
    const store = `exec ${python()} -S ${join(examples, 'my-kv/server.py')} {node} {port} {nodes} {data}`;
    const definition = {
      process: `(${server(folder, `dial exit ${port}`)}); ${store}`,
      register: { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' },
    };
    const { stdout } = await simulateDefined(folder, definition, `${calm} 1`).ended;
    expect(unwrapped(stdout)).toMatch(new RegExp(` python\\S* on n1 ${outside.replace('PORT', String(port))}`));
    expect(existsSync(join(folder, 'latest/results.json'))).toBe(true);
    expect(connections()).toBe(0);
  });

  test.each([
    ['dial', `python\\S* on n1 ${outside}`],
    ['read_hidden', 'n1 did not find "/proc/interrupts", which the simulator hides'],
    ['make_ring', 'python\\S* on n1 got ENOSYS for the system call io_uring_setup, which is not simulated'],
  ])('a server that exits after "%s" is told the cause', async (deed, sentence) => {
    const folder = newFolder();
    const { port, connections } = await outsidePort();
    const definition = { process: server(folder, `${deed} exit ${port}`), register };
    const ended = await simulateDefined(folder, definition, `${calm} 1`).ended;
    expectCause(ended, sentence.replace('PORT', String(port)));
    expect(connections()).toBe(0);
  });

  test('a shell that starts processes without a pause gets one line', async () => {
    const folder = newFolder();
    const ended = await simulateDefined(folder, { process: 'while :; do (:); done', register }, `${calm} 4`).ended;
    expectRefusal(folder, ended, '\\S*sh on n1 spins: .* starts processes in a loop');
  });

  test('a client program that dials out gets one line', async () => {
    const folder = newFolder();
    const { port, connections } = await outsidePort();
    const definition = {
      process: server(folder, 'mark start 0'),
      startSeconds: 1,
      client: `${python()} -S ${join(examples, 'client.py')} {address} ${port} {port}`,
    };
    const ended = await simulateDefined(folder, definition, `${calm} 4`).ended;
    expectCause(ended, `the client program python\\S* ${outside.replace('PORT', String(port))}`);
    expect(connections()).toBe(0);
  });

  test.each([
    ['SIGINT', 'mark'],
    ['SIGKILL', 'spin'],
  ] as const)('%s of the command leaves no process of a server that does "%s"', async (signal, deed) => {
    const folder = newFolder();
    const definition = { process: server(folder, `${deed} middle 0`), register };
    const { child, ended } = simulateDefined(folder, definition, `${calm} 3600`);
    await expect.poll(() => globSync('*/*/nodes/n1/marked', { cwd: folder }), patience).not.toEqual([]);
    expect(processesOf(folder).length, 'the command, the supervisor and the server').toBeGreaterThanOrEqual(3);
    child.kill(signal);
    await ended;
    await expect.poll(() => processesOf(folder), patience).toEqual([]);
  });

  test.each([
    ['leased-kv', '--nemesis clock:bump@n1,clock:back@n2 --nemesis-interval 3 --time-limit 12', 'clock=monotonic'],
    ['renaming-kv', '--nemesis crash:rename+power --nemesis-interval 3 --time-limit 9', 'order=sync-first'],
  ])('the example %s is convicted, and its corrected version is valid', async (name, faults, correction) => {
    const verdictOf = async (options: string): Promise<unknown> => {
      const { status, stdout, stderr } = await simulate(join(examples, `${name}.yaml`), `${options} --rate 40`).ended;
      return [status, /\b(?:INVALID|VALID|UNKNOWN)\b/.exec(stdout)?.[0] ?? stderr];
    };
    expect(await verdictOf(faults)).toEqual([1, 'INVALID']);
    expect(await verdictOf(`${faults} --set ${correction}`)).toEqual([0, 'VALID']);
  });

  test.each([
    [
      'partition',
      '!route.admits(this.peer.address, this.address) || this.#isIgnored',
      'my-kv-process',
      '0 of \\d links let nothing pass',
    ],
    ['disk:full', 'disk.errorOf(room < length && !isShort)', 'renaming-kv', 'the disk of n1 is fine'],
    ['starve:files', 'world.named(node).processes.has(pid)', 'renaming-kv', 'n1 may open up to 65536 files'],
    ['disk:slow', 'disk.drawSyncNs()', 'renaming-kv', 'the disk of n1 is fine'],
  ])('%s is not proved if the supervisor ignores %s', async (fault, expression, name, evidence) => {
    const sabotage = pathToFileURL(join(programs, '../sabotage.ts'));
    vi.stubEnv('NODE_OPTIONS', `--import=${sabotage.href}`);
    vi.stubEnv('BALLOTPROOF_SABOTAGE', expression);
    onTestFinished(() => void vi.unstubAllEnvs());
    const options = `--nemesis ${fault} --nemesis-interval 1 --time-limit 3 --rate 10`;
    const { status, stdout, stderr } = await simulate(join(examples, `${name}.yaml`), options).ended;
    expect(wholeSummary(stdout) + stderr).toMatch(new RegExp(evidence));
    expect(status).toBe(2);
  });
});
