import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { missingTracing } from '../harness/environments/calls/index.ts';
import { buildImage } from '../harness/environments/docker/build-image.ts';
import { engineOrThrow } from '../harness/environments/docker/engine.ts';
import { systemImage } from '../harness/environments/docker/system-image.ts';
import { isDockerAbsent } from '../harness/environments/docker/testing/is-docker-absent.ts';
import { callBallotproof } from './testing/call-ballotproof.ts';

const examples = join(import.meta.dirname, '../examples/systems');
let store: string;
beforeEach(() => {
  store = mkdtempSync(join(tmpdir(), 'ballotproof-custom-faults-'));
});
afterEach(() => rmSync(store, { recursive: true, force: true }));

function run(system: string, options: string): ReturnType<typeof callBallotproof> {
  const words = `--environment docker --seed 1 --rate 50 --nemesis-interval 8 ${options}`.split(' ');
  return callBallotproof('run', 'register', '--system', system, ...words, '--store', store);
}

function storeWithAgent(command: string): string {
  const path = join(store, 'my-kv.yaml');
  const text = readFileSync(join(examples, 'my-kv.yaml'), 'utf8').replace('./my-kv', join(examples, 'my-kv'));
  writeFileSync(path, `${text}processes:\n  agent: ${command}\n`);
  return path;
}

const kept = (name: string): string => readFileSync(join(store, 'latest', name), 'utf8');

describe.skipIf(isDockerAbsent)('a named process', () => {
  test('is killed, restarted and paused while its node keeps running', async () => {
    const system = storeWithAgent('echo agent begins; exec sleep 1000');
    const { status, stdout, stderr } = await run(system, '--nemesis kill@agent:n1,pause@agent:all --time-limit 16');
    expect(status, `${stdout}${stderr}`).toBe(0);
    expect(kept('history.jsonl')).toContain('agent of n1 is gone');
    expect(kept('history.jsonl')).toContain('agent of n3 is stopped');
    expect(kept('nodes/n1/node.log').match(/agent begins/g)).toHaveLength(2);
    expect(kept('definition.yaml')).toContain('agent:');
    expect(kept('images.json')).toContain('"n3": "sha256:');
  });

  test('that is restarted still reaches the log, with its alarm and without secrets', async () => {
    vi.stubEnv('AGENT_KEY', 'k7-Qw9zLm2Xv4Rt8');
    onTestFinished(() => void vi.unstubAllEnvs());
    const agent = 'echo agent has $AGENT_KEY; mkdir /began || { sleep 2; exit 4; }; exec sleep 1000';
    const system = storeWithAgent(`${agent}\nsecrets: [AGENT_KEY]`);
    const { stdout, stderr } = await run(system, '--nemesis kill@agent:n1 --time-limit 12');
    expect(stdout, stderr).toContain('ended by itself: agent, with status 4');
    expect(kept('nodes/n1/node.log').match(/agent has \[AGENT_KEY\]/g)).toHaveLength(2);
  });

  test.skipIf(missingTracing('containers') !== null)(
    'may exit after an injected error, but not after the heal',
    async () => {
      const writer = 'while echo line >>/agent.log; do sleep 0.02; done; exit 5';
      const system = storeWithAgent(
        `mkdir /began && { ${writer}; }; while [ -e /node/may-end ]; do sleep 0.1; done; exit 6`,
      );
      const { stdout, stderr } = await run(system, '--nemesis error:write-eio=agent.log@n1 --time-limit 8');
      expect(kept('nodes/n1/node.log'), `${stdout}${stderr}`).toContain('agent ended during a fault, with status 5');
      expect(stdout.match(/(?<=^ {2}- )n\d raised an alarm.*/gm)).toEqual([
        expect.stringMatching(/^n1.*agent, with status 6$/),
      ]);
    },
  );

  test('that exits unexpectedly makes the run invalid', async () => {
    const { status, stdout } = await run(storeWithAgent('exit 3'), '--nemesis none --time-limit 2');
    expect([status, stdout]).toEqual([1, expect.stringContaining('ended by itself: agent, with status 3')]);
  });
});

describe.skipIf(isDockerAbsent)('an upgrade of etcd', () => {
  const upgrade = (image: string): ReturnType<typeof run> =>
    run('etcd', `--set upgrade=${image} --nemesis upgrade@n2 --time-limit 12`);
  const firstImage = async (): Promise<string> => {
    const request = { system: 'etcd', source: { packages: ['etcd-server'] }, store, announce: () => {} };
    const image = await systemImage(await engineOrThrow(), request, new AbortController().signal);
    onTestFinished(() => image[Symbol.asyncDispose]());
    return image.id;
  };

  test('restarts a member with its data, and so does the rollback', async () => {
    const { docker } = await engineOrThrow();
    const tag = `ballotproof-test-upgrade:${process.pid}`;
    const content = Buffer.from(`FROM ${await firstImage()}\nENV RELEASE=next\n`);
    expect(await buildImage(docker, [{ name: 'Dockerfile', content }], { t: tag })).toBeNull();
    onTestFinished(async () => void (await docker.getImage(tag).remove()));
    const { stdout, stderr } = await upgrade(tag);
    expect(stdout, stderr).toContain('upgrade: 1 of 1 windows were proved effective');
    expect(kept('nodes/n2/node.log').match(/restarting member/g)).toHaveLength(2);
  });

  test('to the same image is inconclusive', async () => {
    const { status, stdout } = await upgrade(await firstImage());
    expect([status, stdout]).toEqual([2, expect.stringContaining('no fault took effect')]);
  });

  test('is rejected without an image', async () => {
    const { status, stderr } = await upgrade('');
    expect([status, stderr]).toEqual([254, expect.stringContaining('--set upgrade=IMAGE')]);
  });
});
