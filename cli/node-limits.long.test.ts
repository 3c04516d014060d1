import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { programs, python } from '../harness/cluster/simulated/testing/simulate.ts';

const bin = join(import.meta.dirname, '../bin/ballotproof.mjs');
const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
const run = 'run register --seed 1 --nemesis none --rate 60 --time-limit 2';

/** Runs `words` on a server behind a wrapper that restarts it. `storeSize`: of a disk for the store that only the command sees. */
function tested(
  words: string,
  { deed, storeSize, ...keys }: Readonly<{ deed: string; storeSize?: string } & Record<string, unknown>>,
): Readonly<{ status: number | null; output: string }> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-limits-'));
  const system = join(folder.path, 'wasteful.yaml');
  const store = join(folder.path, 'store');
  const wrapper = `while :; do ${python()} -S ${join(programs, 'wasteful_server.py')} {port} ${deed}; done`;
  writeFileSync(system, JSON.stringify({ nodes: 1, process: wrapper, register, ...keys }));
  mkdirSync(store);
  const onDisk = ['unshare', '-rm', 'sh', '-c', `mount -t tmpfs -o size=${storeSize} none "$0" && exec "$@"`, store];
  const command = [process.execPath, bin, ...words.split(' '), '--system', system, '--store', store];
  const [file = '', ...args] = storeSize === undefined ? command : [...onDisk, ...command];
  const { status, stdout, stderr } = spawnSync(file, args, { encoding: 'utf8', timeout: 100_000 });
  return { status, output: `${stdout}${stderr}`.replaceAll(/\s+/g, ' ').replaceAll(store, 'STORE') };
}

describe('a server behind a wrapper', { tags: ['simulator', 'python3'], timeout: 120_000 }, () => {
  test('is seen to crash in the simulator', () => {
    expect(tested(`${run} --environment sim`, { deed: 'abort' })).toEqual({
      status: 1,
      output: expect.stringMatching(/its python\S* was ended by SIGABRT/),
    });
  });

  test.each([
    ['sim', 'memory', 'more than 100 MiB of memory'],
    ['process', 'log', 'the log of n1 was cut'],
  ])('is held to its limits on %s: %s', (environment, deed, words) => {
    expect(tested(`${run} --environment ${environment}`, { deed, memoryMegabytes: 100, logMegabytes: 1 })).toEqual({
      status: 2,
      output: expect.stringContaining(words),
    });
  });

  test.each(['hunt --environment sim', `${run} --environment process`])('fills the store, which ends %s', (words) => {
    const { status, output } = tested(words, { deed: 'log', storeSize: '48k' });
    expect(output).toMatch(/the disk of the store is full: it is mounted at STORE\. [^.]*\. $/);
    expect([status, /ENOSPC|\.js:\d/.test(output)]).toEqual([254, false]);
  });
});
