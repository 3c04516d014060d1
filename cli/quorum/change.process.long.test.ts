import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import { adminPortsOf } from '#harness/cluster';
import type { RunResults } from '#harness/report';
import { runningCluster } from '../../cluster-node/system/change/running-cluster.ts';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { startBallotproof } from '../testing/start-ballotproof.ts';

let store = '';
beforeEach(() => {
  store = testFolder('ballotproof-change-');
});

const change = (...args: readonly string[]) => callBallotproof('quorum', 'change', ...args, '--store', store);

/** Whether all three nodes know that the first change is complete. */
async function isSettledEverywhere(): Promise<boolean> {
  const { nodes } = await runningCluster(undefined, store);
  const answers = await Promise.all(nodes.map((node) => node.known(2_000)));
  return answers.filter((known) => known?.number === 1 && known.isSettled).length === 3;
}

test('quorums change during a run, and the run is checked against both settings', async () => {
  const faults = ['--nemesis', 'none', '--time-limit', '60', '--rate', '50'];
  const run = ['run', 'register', '--environment', 'process', '--nodes', '3', ...faults, '--store', store];
  const { child, ended } = startBallotproof(...run, '--json');
  const latest = join(store, 'latest');
  expect(await waitUntil(() => adminPortsOf(latest).size === 3, { timeoutMs: 120_000 })).toBe(true);

  const changed = await change('3/3/1/2');
  expect(changed).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(
      /^Changed the quorums from N=3 L=2 R=2 F=3 to N=3 L=3 R=1 F=2\.\nThey took effect after \d+ ms, and the change was complete after \d+ ms\.\n$/,
    ),
  });
  // The command returns when one node knows that the change is complete. The next command may ask another node.
  expect(await waitUntil(isSettledEverywhere, { timeoutMs: 120_000 })).toBe(true);
  expect(await change('3/3/1/2')).toMatchObject({ status: 0, stdout: 'The quorums are already N=3 L=3 R=1 F=2.\n' });
  expect(await change('5/3/3')).toMatchObject({ status: 254, stdout: '' });
  const [port] = adminPortsOf(latest).values();
  const back = await change('3/2/2', '--node', `127.0.0.1:${port}`, '--json');
  expect(JSON.parse(back.stdout)).toMatchObject({ from: { phase1: 3 }, to: { phase1: 2, fast: null }, number: 2 });

  child.kill('SIGINT');
  const { stdout } = await ended;
  const { verdict, facts } = JSON.parse(stdout) as RunResults;
  expect(verdict).not.toBe('invalid');
  expect(facts).toMatchObject({ quorumChanges: { count: 2 } });
  expect(existsSync(join(latest, 'admin-ports.jsonl'))).toBe(false);
  expect(await change('3/2/2')).toMatchObject({ status: 254, stderr: expect.stringContaining('has running nodes') });
});

test('unsafe quorums are rejected with a one-line error, even without a running cluster', async () => {
  expect(await change('10/8/3/6')).toEqual({
    status: 1,
    stdout: '',
    stderr:
      'the quorums N=10 L=8 R=3 F=6 are unsafe: L + 2F > 2N: 8 + 2*6 = 20 is not > 20. Nearest safe: N=10 L=8 R=3 F=7 or N=10 L=9 R=3 F=6.\n',
  });
});

test.each(['localhost', ':1', '127.0.0.1:0', '127.0.0.1:70000'])('--node %s gives a one-line error', async (node) => {
  expect(await change('3/2/2', '--node', node)).toMatchObject({
    status: 254,
    stderr: `--node takes HOST:PORT, such as 127.0.0.1:7003, not "${node}".\n`,
  });
});
