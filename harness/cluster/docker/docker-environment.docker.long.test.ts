import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { identifyProcess, waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import type { Cluster } from '#interfaces';
import { type Behaviour, standInSystem } from '../testing/stand-in-system.ts';
import { DockerEnvironment } from './docker-environment.ts';
import { engineOrThrow } from './engine.ts';
import { clusterLabel, labelsOf } from './labels.ts';
import { ensureNodeImage } from './node-image.ts';
import { removeLabelled } from './remove-cluster.ts';
import { removeDockerLeftOvers } from './remove-docker-left-overs.ts';
import { meddle, objectsOf } from './testing/engine-objects.ts';

const never = new AbortController().signal;
const runId = `docker-environment-${process.pid}`;
let directory = '';
let clusters: Cluster[] = [];

beforeEach(() => {
  directory = testFolder('docker-environment-');
  clusters = [];
});

afterEach(async () => {
  for (const cluster of clusters) await cluster[Symbol.asyncDispose]();
});

describe('a cluster of containers', { tags: ['docker'] }, () => {
  test('can be started, queried, stopped and collected, and leaves nothing in the engine', async () => {
    const cluster = await start({ n1: 'stubborn' });
    expect(await objectsOf(runId)).toHaveLength(5);
    expect(await cluster.status('n1', 2_000)).toMatchObject({ node: 'n1', leads: true });
    expect(await cluster.digest('n2', 2_000)).toEqual({ applied: 7, digest: 'abc' });
    await cluster.faults.inject({ kind: 'pause', nodes: ['n2'] }, never);

    const [n1, n2] = await cluster.collect(never);
    const files = join(directory, 'nodes', 'n1');
    expect(n1).toEqual({ node: 'n1', journal: join(files, 'data/journal'), trace: null, log: join(files, 'node.log') });
    expect(await readFile(n2?.log ?? '', 'utf8')).toContain('good-bye');
    expect(await cluster.status('n1', 500)).toBeNull();
    expect(cluster.unexpectedExits()).toEqual([]);

    await cluster[Symbol.asyncDispose]();
    await cluster[Symbol.asyncDispose]();
    expect(await objectsOf(runId)).toEqual([]);
  });

  test('publishes ports only on this machine, and gives nodes no capabilities', async () => {
    await start();
    const { docker } = await engineOrThrow();
    for (const name of await objectsOf(runId)) {
      if (!/-n\d(-holder)?$/.test(name)) continue;
      const { HostConfig, NetworkSettings } = await docker.getContainer(name).inspect();
      const addresses = Object.values(NetworkSettings.Ports ?? {}).flatMap((ports) =>
        ports?.map((port) => port.HostIp),
      );
      expect(new Set(addresses)).toEqual(new Set(name.endsWith('-holder') ? ['127.0.0.1'] : []));
      expect(HostConfig.CapDrop).toEqual(['ALL']);
      // SELinux denies containers access to directories without the label that "z" sets.
      const binds = (HostConfig.Binds ?? []).filter((bind) => !bind.endsWith(':/usr/lib/libvoidstar.so:ro,z'));
      expect(binds).toEqual(name.endsWith('-holder') ? [] : [expect.stringMatching(/:\/node:z$/)]);
      expect(HostConfig.CapAdd ?? []).toEqual(name.endsWith('-holder') ? ['NET_ADMIN', 'NET_RAW'] : []);
    }
  });

  test('fails to start when a node exits before it is ready, and leaves nothing behind', async () => {
    await expect(start({ n2: 'broken' })).rejects.toThrow(/^n2 exited with status 4\. Read .*node\.log\.$/);
    expect(await readFile(join(directory, 'nodes/n2/node.log'), 'utf8')).toContain('it is broken');
    expect(await objectsOf(runId)).toEqual([]);
  });

  test('fails to start when a container cannot write to its directory, and names the directory', async () => {
    const files = join(directory, 'nodes/n2');
    await mkdir(join(files, 'data'), { recursive: true });
    await chmod(files, 0o555); // also for root, because a container lacks root's privileges
    await expect(start()).rejects.toThrow(`It wrote no log, so its container may be unable to write to ${files}`);
    await chmod(files, 0o755);
  });

  test('fails to start after an abort, and leaves nothing behind', async () => {
    const controller = new AbortController();
    const starting = start({ n1: 'sick' }, { signal: controller.signal });
    setTimeout(() => controller.abort(new Error('enough')), 300);
    await expect(starting).rejects.toThrow('enough');
    expect(await objectsOf(runId)).toEqual([]);
  });

  test('reports a kill from outside with its signal', async () => {
    const cluster = await start();
    await meddle(runId, '-n2', 'SIGKILL');
    await waitUntil(() => cluster.unexpectedExits().length > 0, { timeoutMs: 30_000 });
    expect(cluster.unexpectedExits()).toMatchObject([
      { node: 'n2', exit: { signal: 'SIGKILL' }, status: 'was ended by SIGKILL' },
    ]);
    await expect(cluster.ready(5_000, never)).rejects.toThrow('n2 was ended by SIGKILL');
  });

  test('shares nothing with another cluster, even if both have the same run id', async () => {
    const [first, second] = await Promise.all([start(), start()]);
    await first.faults.inject({ kind: 'kill', nodes: ['n1', 'n2'] }, never);
    await first[Symbol.asyncDispose]();
    await second.ready(10_000, never);
    expect(await objectsOf(runId)).toHaveLength(5);
    expect(second.unexpectedExits()).toEqual([]);
  });
});

describe('leftovers in the engine', { tags: ['docker'] }, () => {
  test('of a killed controller are removed, those of a live one are not', async () => {
    await start();
    const script = new URL('./testing/controller.ts', import.meta.url).pathname;
    const controller = spawn(process.execPath, [script, `${runId}-dead`, directory], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    for await (const _line of createInterface({ input: controller.stdout })) break;
    expect((await removeDockerLeftOvers()).removed.filter((cluster) => cluster.runId.startsWith(runId))).toEqual([]);
    controller.kill('SIGKILL');
    await once(controller, 'exit');
    await waitUntil(() => identifyProcess(controller.pid ?? 0) === null, { timeoutMs: 10_000 });
    expect(await objectsOf(`${runId}-dead`)).toHaveLength(5);

    const { removed } = await removeDockerLeftOvers();
    expect(removed.filter((cluster) => cluster.runId.startsWith(runId))).toMatchObject([
      { runId: `${runId}-dead`, runDirectory: directory },
    ]);
    expect(await objectsOf(`${runId}-dead`)).toEqual([]);
    expect(await objectsOf(runId)).toHaveLength(5);
  });

  test('of another host, another container or an unknown owner are left alone', async () => {
    const engine = await engineOrThrow();
    const Image = await ensureNodeImage(engine);
    const cluster = `${runId}-foreign`;
    const ours = labelsOf({ runId, runDirectory: directory, cluster });
    const dead = { ...identifyProcess(process.pid), startTicks: 1 };
    const foreign = [
      { 'ballotproof.controller': JSON.stringify(dead), 'ballotproof.host': 'elsewhere' },
      { 'ballotproof.controller': JSON.stringify({ ...dead, pidNamespace: 'pid:[1]' }) },
      { 'ballotproof.controller': 'null' },
    ];
    try {
      for (const labels of foreign) {
        await engine.docker.createContainer({ Image, Cmd: ['true'], Labels: { ...ours, ...labels } });
      }
      await removeDockerLeftOvers();
      expect(await objectsOf(runId)).toHaveLength(foreign.length);
    } finally {
      await removeLabelled(engine.docker, `${clusterLabel}=${cluster}`);
    }
  });
});

async function start(
  behaviours: Readonly<Record<string, Behaviour>> = {},
  { signal = never }: Readonly<{ signal?: AbortSignal }> = {},
): Promise<Cluster> {
  const system = standInSystem(['n1', 'n2'], behaviours);
  const cluster = await new DockerEnvironment().start(system, { runId, directory, seed: 1 }, signal);
  clusters.push(cluster);
  return cluster;
}
