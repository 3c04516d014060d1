import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { definedSystem, type SystemDefinition } from '#definitions';
import { testFolder } from '#foundation/testing';
import type { System } from '#interfaces';
import { equalNodes } from '#nemesis';
import { DockerEnvironment } from './docker-environment.ts';
import { engineOrThrow } from './engine.ts';
import { ensureNodeImage, installedInImage } from './node-image.ts';

const never = new AbortController().signal;
const nodes = ['n1', 'n2', 'n3'];
let directory = '';

beforeEach(() => {
  directory = testFolder('docker-revival-');
});

/** Servers that log the reason for each start. `n2` has the most recent data. */
function writingServers(image: string): System {
  const server = "require('node:http').createServer((_, answer) => answer.end()).listen(8080)";
  const definition: SystemDefinition = {
    image,
    nodes: nodes.length,
    start: 'first-alone',
    command: (_at, _settings, occasion) =>
      `echo ${occasion} >>/node/occasions.txt\nexec ${installedInImage.node} -e "${server}"`,
    progress: ({ index }) => `echo looking ...\necho ${[4, 9, 7][index]}`,
    ready: async ({ address }) => (await fetch(`http://${address}:8080`, { signal: AbortSignal.timeout(1000) })).ok,
    workloads: { register: () => ({ perform: async () => null }) },
  };
  return definedSystem({
    name: 'writing-servers',
    definition,
    settings: {},
    ...equalNodes(nodes),
    workload: 'register',
    image: null,
  });
}

test('after all nodes have died, the most up-to-date node starts first', { tags: ['docker'] }, async () => {
  const system = writingServers(await ensureNodeImage(await engineOrThrow()));
  const place = { runId: `docker-revival-${process.pid}`, directory, seed: 1 };
  await using cluster = await new DockerEnvironment().start(system, place, never);
  for (const killed of [nodes, ['n3']]) {
    const fault = await cluster.faults.inject({ kind: 'kill', nodes: killed }, never);
    expect(await fault.probe(never)).toMatchObject({ effective: true });
    await fault.heal(never);
  }
  const occasions = await Promise.all(
    nodes.map(async (node) => (await readFile(join(directory, 'nodes', node, 'occasions.txt'), 'utf8')).trim()),
  );
  expect(occasions).toEqual(['first\nrestart', 'join\nafter-all-died', 'join\nrestart\nrestart']);
});
