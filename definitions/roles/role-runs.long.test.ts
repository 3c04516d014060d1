import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { callBallotproof } from '../../cli/testing/call-ballotproof.ts';
import { python } from '../../harness/cluster/simulated/testing/simulate.ts';

const folder = suiteFolder('ballotproof-roles-');

const program = (): string => `exec ${python()} -S ${join(import.meta.dirname, '../../cli/testing/order-service.py')}`;
const register = { read: 'GET /{key}', write: 'PUT /{key}/{value}' };
const stored = (name: string): string => join(folder, 'latest', name);

async function run(file: string, text: string, options: string): Promise<string> {
  writeFileSync(join(folder, file), text);
  const words = `run --environment sim --seed 1 --rate 10 --nemesis-interval 2 --time-limit 4 ${options}`.split(' ');
  const { stdout, stderr } = await callBallotproof(...words, '--system', join(folder, file), '--store', folder);
  return `${unwrapped(stdout)}${stderr}`;
}

/** Each order needs all desks, and is kept by the first. */
function orders(desks: number, rounds: number): string {
  return `const get = ({ address, port }, path) => fetch('http://' + address + ':' + port + path).then((answer) => answer.json());
export default {
  nodes: 1,
  process: ({ peers }) => '${program()} packer ' + peers.p1 + ' ${rounds}',
  proposers: { nodes: ${desks}, process: ({ port }) => '${program()} desk ' + port },
  ready: (at) => (at.name === 'n1' ? 'listening' : get(at, '/open').then(() => true)),
  agreeSeconds: 1,
  workloads: {
    orders: ({ cluster }) => ({
      perform: async (f, id) => {
        await get(cluster[${desks - 1}], '/open');
        return (await get(cluster[0], f === 'open' ? '/open' : '/order/' + id)) ?? id;
      },
    }),
  },
  customWorkloads: {
    orders: {
      next: (value) => ({ f: 'order', value }),
      final: [{ f: 'open' }],
      check: (ops) => (ops.findLast((op) => op.type === 'ok' && op.f === 'open')?.value ?? []).map((id) => id + ' is not packed'),
      plant: (ops) => ops.map((op) => (op.f === 'open' ? { ...op, value: ['0'] } : op)),
    },
  },
};`;
}

describe('a system of two programs', { tags: ['simulator', 'python3'] }, () => {
  test('reports the exit of a node before the work that it has left, and as one of its role', async () => {
    expect(await run('exit.mjs', orders(1, 15), 'orders --nemesis pause@p1')).toMatch(
      /^INVALID: n1 ended by itself.*is not packed/s,
    );
    expect(readFileSync(stored('results.json'), 'utf8')).toMatch(/"kind": ?"acceptors: crash/);
  });

  test('promises nothing while one of its nodes is down', async () => {
    expect(
      await run('both.mjs', orders(2, 9999), 'orders --nemesis kill@p2 --nemesis-interval 8 --time-limit 8'),
    ).toMatch(/^VALID/);
  });

  test('can lose the link from a node without a port, and replays a plan that lists proposers instead of roles', async () => {
    const definition = {
      nodes: 1,
      process: `${program()} packer {proposers} 9999`,
      proposers: { nodes: 1, process: `${program()} desk {port}` },
      register,
    };
    expect(await run('link.yaml', JSON.stringify(definition), 'register --nemesis partition@n1>p1')).toMatch(
      /^VALID.*2 of 2 \(2 partition\)/s,
    );
    const plan = JSON.parse(readFileSync(stored('plan.json'), 'utf8')) as object;
    writeFileSync(stored('plan.json'), JSON.stringify({ ...plan, roles: undefined, proposers: ['p1'] }));
    const { stdout, stderr } = await callBallotproof('replay', stored(''), '--store', join(folder, 'again'));
    expect(`${stdout}${stderr}`).toContain('the same run');
  });

  test.each([
    ['book', /^INVALID: eventually: \d+ was booked twice/],
    ['look', /^VALID/],
  ])('loses exactly the answers to the request "%s", after their effect', async (word, expected) => {
    const forwarder = `exec ${python()} -S ${join(import.meta.dirname, '../../cli/testing/forwarder.py')}`;
    const text = JSON.stringify({
      roles: {
        ledger: { process: `${forwarder} ledger {port}` },
        front: { process: `${forwarder} front {port} {ledger}`, after: 'ledger', clients: true },
      },
      operations: { pay: 'POST /{unique}' },
      eventually: { command: `${forwarder} check {ledger}`, within: 0 },
    });
    const faults = `--nemesis connection --when any --episodes answer:lose:front:ledger:${word}`;
    expect(await run('lost.yaml', text, faults)).toMatch(expected);
  });

  test('finds the leader of each role, and is no pass if nobody uses those roles', async () => {
    const desk = { process: `${program()} desk {port}` };
    const led = (index: number) => ({ ...desk, count: 2, leader: { command: `test {index} = ${index}` } });
    const text = JSON.stringify({
      roles: { desk: { ...desk, clients: true, faults: [] }, db: led(1), lock: led(0) },
      register,
    });
    for (const faults of [
      'kill@db:leader+stop@lock:leader',
      'kill,stop@lock:leader --when any --nemesis-interval 0.3 --time-limit 10',
    ]) {
      expect(await run('led.yaml', text, `register --nemesis ${faults}`)).toMatch(/^UNKNOWN: the role db never worked/);
      const summary = readFileSync(stored('summary.txt'), 'utf8');
      expect([summary, summary]).toEqual([expect.stringMatching(/kill.*db2/), expect.stringMatching(/stop.*lock1/)]);
      expect(summary).not.toMatch(/stop +lock2|kill +desk/);
    }
  });
});
