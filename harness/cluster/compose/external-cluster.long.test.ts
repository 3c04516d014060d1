import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { definedSystem } from '#definitions';
import type { Cluster, ClusterNode } from '#interfaces';
import { equalNodes } from '#nemesis';
import { loadDefinition } from '#systems';
import { DockerEnvironment } from '../docker/docker-environment.ts';
import { type Engine, engineOrThrow } from '../docker/engine.ts';
import { ensureNodeImage } from '../docker/node-image.ts';
import { removeLabelled } from '../docker/remove-cluster.ts';
import { objectsOf } from '../docker/testing/engine-objects.ts';

const never = new AbortController().signal;
const runId = `external-cluster-${process.pid}`;
const label = `ballotproof.test=${runId}`;
const nodes = ['a', 'b', 'c'].map((letter) => `${runId}-${letter}`);
const [a = '', b = '', c = ''] = nodes;
const ports = [8001, 8002, 8003];

let directory = '';
let engine: Engine;

describe('pre-existing containers', { tags: ['docker', 'compose'] }, () => {
  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'external-cluster-'));
    engine = await engineOrThrow();
    const Image = await ensureNodeImage(engine);
    const Labels = { [label.split('=', 1)[0] ?? '']: runId };
    await engine.docker.createNetwork({ Name: runId, Labels });
    for (const [index, name] of nodes.entries()) {
      const others = nodes.flatMap((node, place) => (node === name ? [] : [`${node}:${ports[place]}`]));
      const container = await engine.docker.createContainer({
        name,
        Image,
        Labels,
        User: '0:0',
        Entrypoint: ['node', '/app/raft-server.mjs'],
        Cmd: [],
        Env: [`NODE_ID=${name}`, `PEERS=${others.join(',')}`, `PORT=${ports[index]}`],
        ExposedPorts: { [`${ports[index]}/tcp`]: {} },
        NetworkingConfig: { EndpointsConfig: { [runId]: { Links: name === c ? [`${a}:seed`] : [] } } },
        HostConfig: { NetworkMode: runId, Binds: [`${join(import.meta.dirname, 'testing')}:/app:ro`] },
      });
      await container.start();
    }
  });
  afterAll(async () => {
    await removeLabelled(engine.docker, label);
    rmSync(directory, { recursive: true, force: true });
  });

  test('are cut off again after a restart, and all run without faults at the end', async () => {
    const ids = await Promise.all(nodes.map(async (node) => (await engine.docker.getContainer(node).inspect()).Id));
    {
      const asked: ClusterNode[] = [];
      await using cluster = await start(asked);
      expect(asked.find(({ name }) => name === a)?.aliases).toEqual(expect.arrayContaining([ids[0], 'seed']));
      const grudge = { [a]: [b, c], [b]: [a], [c]: [a] };
      const partition = await cluster.faults.inject({ kind: 'partition', variant: 'isolate', grudge }, never);
      expect(await partition.probe(never)).toMatchObject({ effective: true });

      const kill = await cluster.faults.inject({ kind: 'kill', nodes: [a] }, never);
      expect(await kill.probe(never)).toMatchObject({ effective: true });
      expect(await cluster.connect(a).attempt(read, 1_000)).toMatchObject({
        kind: 'indefinite',
        error: `${a} is not running`,
        sent: false,
      });
      expect(await partition.probe(never)).toMatchObject({ effective: true });
      await kill.heal(never);
      expect(await partition.probe(never)).toMatchObject({ effective: true });

      await cluster.faults.inject({ kind: 'kill', nodes: [b] }, never);
      await cluster.faults.inject({ kind: 'pause', nodes: [c] }, never);
    }
    expect(await objectsOf(runId)).toEqual([]);
    const states = await Promise.all(nodes.map(async (node) => engine.docker.getContainer(node).inspect()));
    expect(states.map(({ Id }) => Id)).toEqual(ids);
    expect(states.map(({ State }) => [State.Running, State.Paused])).toEqual(nodes.map(() => [true, false]));
    // The cluster refuses containers that already have packet filter rules.
    await using again = await start();
    expect(again.nodes).toEqual(nodes);
  });
});

const read = { client: 'c', sequence: 1, acknowledged: 0, f: 'read', key: 'k', value: null };

/** `asked` receives the nodes whose readiness is checked. */
async function start(asked: ClusterNode[] = []): Promise<Cluster> {
  const { name, definition } = await loadDefinition(join(import.meta.dirname, 'testing/three-nodes.yaml'));
  const { compose: _compose, services: _services, ...others } = definition;
  const system = definedSystem({
    name,
    definition: {
      ...others,
      containers: label,
      ready: (at, settings) => {
        asked.push(at);
        return definition.ready(at, settings);
      },
    },
    settings: {},
    ...equalNodes(nodes),
    workload: 'register',
    image: null,
  });
  return new DockerEnvironment().start(system, { runId, directory, seed: 1 }, never);
}
