import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { isAlive, waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { startBallotproof } from '../testing/start-ballotproof.ts';

let store = '';
beforeEach(() => {
  store = testFolder('ballotproof-measure-');
});

const onProcesses = ['--environment', 'process', '--seed', '7'];

test('an interrupted measurement leaves no node behind, and reports what is missing', async () => {
  const { child, ended } = startBallotproof('quorum', 'measure', '3/2/2', ...onProcesses, '--store', store);
  const owned = join(store, 'latest', 'owned.jsonl');
  const processes = (): readonly { pid: number; startTicks: number; bootId: string; pidNamespace: string }[] =>
    readFileSync(owned, 'utf8')
      .trim()
      .split('\n')
      .slice(1)
      .map((line) => (JSON.parse(line) as { process: never }).process);
  expect(await waitUntil(() => existsSync(owned) && processes().length === 3, { timeoutMs: 120_000 })).toBe(true);
  const nodes = processes();
  expect(nodes.map((one) => isAlive(one))).toEqual([true, true, true]);
  child.kill('SIGINT');
  const { status, stdout } = await ended;
  expect(status).toBe(2);
  expect(stdout).toMatch(/writes, leader crashed +1 +- +progress +interrupted +\?/);
  expect(stdout).toContain('Some paths could not be measured.');
  expect(nodes.filter((one) => isAlive(one))).toEqual([]);
  expect(readdirSync(join(store, 'availability'))).toHaveLength(1);
});

test('unsafe quorums are rejected with a one-line error', async () => {
  const { status, stdout, stderr } = await callBallotproof('quorum', 'measure', '3/1/2', ...onProcesses);
  expect({ status, stdout }).toEqual({ status: 254, stdout: '' });
  expect(stderr).toContain('1 + 2 = 3 is not > 3');
});
