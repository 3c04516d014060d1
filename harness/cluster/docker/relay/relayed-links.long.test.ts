import { expect, test } from 'vitest';
import { definedSystem } from '#definitions';
import { testFolder } from '#foundation/testing';
import type { Cluster, Fault } from '#interfaces';
import { equalNodes } from '#nemesis';
import { loadDefinition } from '#systems';
import { DockerEnvironment } from '../docker-environment.ts';
import { engineOrThrow } from '../engine.ts';
import { runInContainer } from '../run-in-container.ts';

const never = new AbortController().signal;
const runId = `relay-${process.pid}`;
const loss: Fault = { kind: 'link', variant: 'loss', links: { n2: ['n1'] }, trouble: { lost: 1 } };

/** Two nodes of etcd, which need each other for every write. */
async function startEtcd(): Promise<Cluster> {
  const directory = testFolder('ballotproof-relay-');
  const { name, definition } = await loadDefinition('etcd');
  const { settings = {} } = definition;
  const system = definedSystem({
    name,
    definition,
    settings,
    ...equalNodes(['n1', 'n2']),
    workload: 'register',
    image: null,
  });
  return new DockerEnvironment().start(system, { runId, directory, seed: 1, hasBadLinks: true }, never);
}

async function canWrite(cluster: Cluster): Promise<boolean> {
  await using endpoint = cluster.connect('n1');
  const write = { client: 'c', sequence: 1, acknowledged: 0, f: 'write', key: 'k', value: 1 };
  return (await endpoint.attempt(write, 2000)).kind === 'ok';
}

test('packet loss stops etcd, and the probe detects packets that bypass the relay', { tags: ['docker'] }, async () => {
  await using cluster = await startEtcd();
  await expect.poll(() => canWrite(cluster), { timeout: 30_000 }).toBe(true);
  const active = await cluster.faults.inject(loss, never);
  expect(await active.probe(never)).toMatchObject({ effective: true, evidence: expect.stringContaining('packets') });
  expect(await canWrite(cluster)).toBe(false);
  await active.heal(never);
  await expect.poll(() => canWrite(cluster), { timeout: 30_000 }).toBe(true);

  const { docker } = await engineOrThrow();
  const [tunnel] = await docker.listContainers({ filters: { name: [`${runId}-.*-n1-tunnel`] } });
  await runInContainer(docker.getContainer(tunnel?.Id ?? ''), 'ip route flush dev relay', {});
  const sabotaged = await cluster.faults.inject(loss, never);
  expect(await sabotaged.probe(never)).toMatchObject({ effective: false });
});
