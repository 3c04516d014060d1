import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { definedSystem, type SystemDefinition } from '#definitions';
import { shellQuoted } from '#foundation';
import { testFolder } from '#foundation/testing';
import type { ClusterNode } from '#interfaces';
import { equalNodes } from '#nemesis';
import { ProcessEnvironment } from './process-environment.ts';

const never = new AbortController().signal;
const program = [process.execPath, join(import.meta.dirname, '../testing/gossip-server.mjs')]
  .map(shellQuoted)
  .join(' ');
const ask = async (at?: ClusterNode, port = at?.port): Promise<string> =>
  (await fetch(`http://${at?.address}:${port}`)).text();

test('a named port has one address for all peers, and is cut by sender, also after a restart', async () => {
  const directory = testFolder('named-port-');
  const addresses = new Set<string>();
  let known: readonly ClusterNode[] = [];
  const definition: SystemDefinition = {
    ports: { gossip: 7000 },
    process: ({ name, port, namedPorts, advertised }) => {
      const all = Object.values(advertised?.['gossip'] ?? {}).join();
      addresses.add(all);
      return `exec ${program} ${name} ${port} ${namedPorts?.['gossip']} ${all}`;
    },
    ready: (at) => ask(at),
    prepare: async ({ cluster = [] }) => {
      known = cluster;
    },
    workloads: {},
  };
  const nodes = ['n1', 'n2', 'n3'];
  const system = definedSystem({
    name: 'gossip',
    definition,
    settings: {},
    ...equalNodes(nodes),
    workload: 'register',
    image: null,
  });
  await using cluster = await new ProcessEnvironment().start(
    system,
    { runId: 'named-port', directory, seed: 1 },
    never,
  );
  expect(await Promise.all(known.map((at) => ask(at, at.namedPorts?.['gossip'])))).toEqual(nodes);
  const answersOfN3 = async (index: number): Promise<number> =>
    (JSON.parse(await ask(known[index])) as { n3?: number }).n3 ?? 0;

  const cut = await cluster.faults.inject({ kind: 'partition', variant: 'trial', grudge: { n3: ['n1'] } }, never);
  await (await cluster.faults.inject({ kind: 'kill', nodes: ['n1', 'n2', 'n3'] }, never)).heal(never);
  await expect.poll(() => answersOfN3(1)).toBeGreaterThan(3);
  expect(await answersOfN3(0)).toBe(0);
  // A client program is not cut off from the address that the peers use.
  const script = `fetch('http://127.0.0.1:${known[2]?.advertisedPorts?.['gossip']}').then((one) => one.text()).then(console.log)`;
  expect((await promisify(execFile)(process.execPath, ['-e', script])).stdout).toBe('n3\n');
  expect(await cut.probe(never)).toEqual({ effective: true, healed: false, evidence: '1 of 1 links let nothing pass' });
  await cut.heal(never);
  await expect.poll(() => answersOfN3(0)).toBeGreaterThan(0);
  expect(addresses.size).toBe(1);
});
