import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { callBallotproof } from '../../../cli/testing/call-ballotproof.ts';
import { engineOrThrow } from './engine.ts';
import { clusterLabel, labelsOf } from './labels.ts';
import { ensureNodeImage } from './node-image.ts';
import { reachLabelled } from './reach-containers.ts';
import { removeLabelled } from './remove-cluster.ts';
import { createRunNetwork } from './run-network.ts';

/** At the end of the pool, where no other run has its network. */
const subnet = `198.19.${128 + (process.pid % 128)}.0/24`;

function useOwnSubnet(): void {
  vi.stubEnv('BALLOTPROOF_SUBNETS', subnet);
  onTestFinished(() => void vi.unstubAllEnvs());
}

/** A rejection looks like a closed port, so only an answer of the container can prove the route. */
function closeRoute(): void {
  const rule = ['OUTPUT', '--wait', '--destination', subnet, '--jump', 'REJECT'];
  execFileSync('iptables', ['--insert', ...rule]);
  onTestFinished(() => void execFileSync('iptables', ['--delete', ...rule]));
}

describe('without a route to containers (needs root)', { tags: ['docker', 'root'] }, () => {
  test('doctor says so', async () => {
    await ensureNodeImage(await engineOrThrow());
    useOwnSubnet();
    closeRoute();
    const { stdout } = await callBallotproof('doctor');
    expect(stdout.replaceAll(/\n +/g, ' ')).toMatch(
      /test cluster +untried +this machine cannot reach a container.*move into a container/,
    );
  });

  test('running containers are tried in their own network', async () => {
    const engine = await engineOrThrow();
    const { docker } = engine;
    const image = await ensureNodeImage(engine);
    const name = `ballotproof-test-reach-${process.pid}`;
    const labels = labelsOf({ runId: name, runDirectory: tmpdir(), cluster: name });
    const label = `${clusterLabel}=${name}`;
    onTestFinished(() => removeLabelled(docker, label));
    useOwnSubnet();
    await createRunNetwork(docker, { name, labels });
    vi.unstubAllEnvs();
    const options = { Image: image, Cmd: ['sleep', '600'], Labels: labels, HostConfig: { NetworkMode: name } };
    await (await docker.createContainer(options)).start();
    const reach = (): Promise<void> => reachLabelled(docker, { image, label }, new AbortController().signal);
    await reach();
    closeRoute();
    await expect(reach()).rejects.toThrow(`cannot reach a container at its address ${subnet.slice(0, -4)}`);
  });
});
