import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readProcessStat } from '#foundation';
import { testFolder } from '#foundation/testing';
import { engineOrThrow } from '#harness/cluster';
import { clustersOfThisHost, isFilterAgent, runInContainer } from '#harness/cluster/testing';
import { startBallotproof } from './testing/start-ballotproof.ts';

const patience = { timeout: 60_000, interval: 200 };
// The partition begins 6 s after the pause. Both last for another 30 s.
const faults = ['--nemesis', 'pause@n1+partition:isolate@n2', '--nemesis-interval', '72', '--time-limit', '72'];

/** Starts a run and waits until its faults are proved. `pid` is that of the paused node. */
async function faultyRun(environment: string): Promise<Readonly<{ directory: string; pid: number; kill(): void }>> {
  const store = testFolder('ballotproof-watchdog-');
  const options = ['--environment', environment, '--nodes', '3', '--rate', '5', '--seed', '1', '--store', store];
  const { child, ended } = startBallotproof('run', ...options, ...faults);
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await ended;
    await startBallotproof('clean', '--store', store).ended;
  });
  const history = join(store, 'latest/history.jsonl');
  const proof = (): string | undefined =>
    existsSync(history) ? /"effective":true.*?pid (\d+)/.exec(readFileSync(history, 'utf8'))?.[1] : undefined;
  await expect.poll(proof, patience).toBeDefined();
  return { directory: realpathSync(join(store, 'latest')), pid: Number(proof()), kill: () => child.kill('SIGKILL') };
}

async function rulesOf(directory: string): Promise<string> {
  const { docker } = await engineOrThrow();
  const cluster = (await clustersOfThisHost()).find(({ runDirectory }) => runDirectory === directory);
  const holders = (await docker.listContainers({ filters: { name: [`${cluster?.name}`] } })).filter(isFilterAgent);
  expect(holders).toHaveLength(3);
  const script = 'iptables-nft-save; iptables-legacy-save; true';
  return (await Promise.all(holders.map(({ Id }) => runInContainer(docker.getContainer(Id), script, {})))).join('');
}

test('a paused process resumes after the controller is killed', async () => {
  const run = await faultyRun('process');
  expect(readProcessStat(run.pid)?.state).toBe('T');
  run.kill();
  await expect.poll(() => readProcessStat(run.pid)?.state, patience).toMatch(/[RS]/);
});

test('container pauses and partitions are healed after the controller is killed', { tags: ['docker'] }, async () => {
  const run = await faultyRun('docker');
  expect([readProcessStat(run.pid)?.state, await rulesOf(run.directory)]).toEqual([
    'T',
    expect.stringContaining('-j DROP'),
  ]);
  run.kill();
  await expect.poll(() => readProcessStat(run.pid)?.state, patience).toMatch(/[RS]/);
  await expect.poll(() => rulesOf(run.directory), patience).not.toContain('-j DROP');
});
