import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { fileTextOrNull } from '#foundation';
import { isSupervisorAbsent, programs } from '../harness/environments/supervised/testing/simulate.ts';
import { type Ended, startBallotproof } from './testing/start-ballotproof.ts';

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-simulated-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

function simulate(system: string, options: string, store: string = newFolder()): Promise<Ended> {
  const run = `run register --environment sim --seed 1 ${options}`.split(' ');
  const { child, ended } = startBallotproof(...run, '--system', system, '--store', store);
  onTestFinished(() => void child.kill('SIGKILL'));
  return ended;
}

/** The processes that have this text in their command line or their mounts. Those of a simulation have its directory there. */
function processesWith(text: string): readonly string[] {
  const has = (path: string): boolean => fileTextOrNull(path)?.includes(text) === true;
  return readdirSync('/proc').filter(
    (pid) => /^\d+$/.test(pid) && (has(`/proc/${pid}/cmdline`) || has(`/proc/${pid}/mountinfo`)),
  );
}

describe.skipIf(isSupervisorAbsent)('in the simulator', () => {
  const outside = 'connects to 127.0.0.1:PORT, which is outside the simulated cluster';

  test.each([
    ['spin', 'start', 'spins'],
    ['call', 'start', 'uses the system call msgget, which is not simulated'],
    ['call', 'middle', 'uses the system call msgget, which is not simulated'],
    ['dial', 'start', outside],
    ['dial', 'exit', outside],
    ['dial', 'middle', outside],
  ])('a program that does "%s" at its %s gets one line and no verdict', async (deed, moment, sentence) => {
    let connections = 0;
    const listener = createServer((socket) => {
      connections += 1;
      socket.destroy();
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void listener.close());
    await once(listener, 'listening');
    const { port } = listener.address() as AddressInfo;
    const folder = newFolder();
    const system = join(folder, 'refused.yaml');
    const definition = {
      process: `exec python3 ${join(programs, 'refused_server.py')} {port} ${deed} ${moment} ${port} ${folder}`,
      nodes: 1,
      register: { read: 'GET /{key}', write: 'PUT /{key} {value}' },
    };
    writeFileSync(system, JSON.stringify(definition));

    const { status, stdout, stderr } = await simulate(system, '--nemesis none --time-limit 2 --rate 30', folder);
    expect(stderr.trimEnd().split('\n').at(-1)).toMatch(/^refused cannot be simulated: python\S* on n1 /);
    expect(stderr).toContain(` on n1 ${sentence.replace('PORT', String(port))}`);
    expect({ status, stdout, connections }).toEqual({ status: 254, stdout: '', connections: 0 });
    expect(existsSync(join(folder, 'latest/results.json'))).toBe(false);
    expect(processesWith(folder.slice(folder.lastIndexOf('/')))).toEqual([]);
  });
});
