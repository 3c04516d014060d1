import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { orElse, shellQuoted, waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from './testing/start-ballotproof.ts';

const server = shellQuoted(join(import.meta.dirname, '../examples/systems/my-kv/server.py'));
const words = 'run --environment sim --nemesis none --time-limit 10 --rate 20 --seed 1'.split(' ');

/** The ids of the node below this process, and of its parent. Undefined: it has not started. */
function workersBelow(parent: number): Readonly<Record<'node' | 'supervisor', number>> | undefined {
  const read = (path: string): string => orElse(() => readFileSync(`/proc/${path}`, 'utf8'), '');
  const children = (read(`${parent}/task/${parent}/children`).match(/\d+/g) ?? []).map(Number);
  const node = children.find((pid) => read(`${pid}/cmdline`).includes('server.py\0'));
  return node === undefined ? children.map(workersBelow).find(Boolean) : { node, supervisor: parent };
}

test.each([
  ['supervisor', 'SIGKILL'],
  ['node', 'SIGKILL'],
  ['node', 'SIGTERM'],
] as const)(
  'a simulated run is made again if its %s gets %s',
  { tags: ['simulator', 'python3'] },
  async (worker, signal) => {
    const store = testFolder('lost-workers-');
    const file = join(store, 'kv.json');
    const register = { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' };
    writeFileSync(
      file,
      JSON.stringify({ process: `exec python3 ${server} {node} {port} {nodes} {data}`, nodes: 1, register }),
    );
    const { child, ended } = startBallotproof(...words, '--system', file, '--store', store);
    const strikes = (): boolean => {
      const workers = workersBelow(Number(child.pid));
      return workers !== undefined && process.kill(workers[worker], signal);
    };
    expect(await waitUntil(strikes, { timeoutMs: 90_000 })).toBe(true);
    const { status, stderr } = await ended;
    expect([status, stderr]).toEqual([0, expect.stringContaining(`was killed by ${signal}. Its run is made again.`)]);
  },
);
