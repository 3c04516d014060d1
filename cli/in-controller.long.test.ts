import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { engineOrThrow, runInController } from '#harness/cluster';
import { sendsResultsVariable } from '#harness/run';
import { startBallotproof } from './testing/start-ballotproof.ts';

/** Two subnets that no other run uses. */
const subnets = `198.19.${64 + 2 * (process.pid % 32)}.0/23`;

test('without a route to containers, a run moves into one and leaves nothing (needs root)', {
  tags: ['docker', 'root'],
}, async () => {
  const store = testFolder('ballotproof-controller-');
  vi.stubEnv('BALLOTPROOF_SUBNETS', subnets);
  onTestFinished(() => void vi.unstubAllEnvs());
  const rule = ['OUTPUT', '--wait', '--destination', subnets, '--jump', 'REJECT'];
  execFileSync('iptables', ['--insert', ...rule]);
  onTestFinished(() => void execFileSync('iptables', ['--delete', ...rule]));

  const system = join(import.meta.dirname, '../examples/systems/my-kv.yaml');
  const options = ['--system', system, '--nemesis', 'none', '--time-limit', '3', '--seed', '1', '--store', store];
  const { status, stdout, stderr } = await startBallotproof('run', 'register', ...options).ended;
  expect(stderr).toContain('so the command starts again in a container');
  expect([status, stdout], stderr).toEqual([0, expect.stringMatching(/^VALID/m)]);

  const runs = readdirSync(join(store, 'register'), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(runs).toHaveLength(1);
  const { docker } = await engineOrThrow();
  const networks = await docker.listNetworks();
  expect(networks.filter(({ Labels }) => Labels?.['ballotproof.directory']?.startsWith(store))).toEqual([]);
  const filters = { name: ['ballotproof-controller-'], label: [`ballotproof.directory=${process.cwd()}`] };
  expect(await docker.listContainers({ all: true, filters })).toEqual([]);
});

test('the error and the exit status of a command leave its container', { tags: ['docker'] }, async () => {
  vi.stubEnv(sendsResultsVariable, '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  await startBallotproof('--version').ended; // makes the bundles
  const seen: unknown[] = [];
  const status = await runInController(await engineOrThrow(), {
    args: ['findings', 'no such $finding'],
    interrupts: [],
    announce: () => undefined,
    write: (stream, text) => void seen.push({ [stream]: text }),
    send: (message) => void seen.push(message),
  });
  const sentence = expect.stringContaining('"no such $finding"');
  expect([status, seen]).toEqual([254, expect.arrayContaining([{ stderr: sentence }, { kind: 'error', sentence }])]);
});
