import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { definedSystem } from '#definitions';
import { testFolder } from '#foundation/testing';
import type { Cluster } from '#interfaces';
import { equalNodes } from '#nemesis';
import { loadDefinition } from '#systems';
import { DockerEnvironment } from '../docker/docker-environment.ts';
import { engineOrThrow } from '../docker/engine.ts';
import { ensureNodeImage } from '../docker/node-image.ts';
import { runInContainer } from '../docker/run-in-container.ts';
import { objectsOf } from '../docker/testing/engine-objects.ts';

const never = new AbortController().signal;
const runId = `project-networks-${process.pid}`;
const label = `ballotproof.test=${runId}`;
const server = 'require("http").createServer((_, answer) => answer.end()).listen(8080)';

/** Prints whether a port of the default gateway takes a connection. */
const dialGateway = (port: number): string => `
const [, gateway] = /\\t0{8}\\t(\\w{8})\\t0003/.exec(fs.readFileSync("/proc/net/route", "utf8")) ?? [];
const end = (word) => { console.log(word); process.exit(); };
if (!gateway) end("closed");
net.connect(${port}, Buffer.from(gateway, "hex").reverse().join("."), () => end("open")).on("error", () => end("closed"));`;

/** It passes an unknown name on to the container's name servers, or refuses to do that in a closed network. */
const engineResolver = '127.0.0.11';

/** Prints the error for an unknown name. It is ETIMEOUT if the engine waits for a silent server, which it does for 4 s. */
const lookUp = (servers: readonly string[]): string => `
const resolver = new dns.Resolver({ timeout: 3000, tries: 1 });
resolver.setServers(${JSON.stringify(servers)});
resolver.resolve4("gone.invalid", ({ code }) => console.log(code));`;

describe('the networks of a Compose file', { tags: ['docker', 'compose'] }, () => {
  test('lead to a server on their gateway if the definition allows it', async () => {
    await using _cluster = await start(true, { web: {} });
    expect(await inEachService(dialGateway)).toEqual([{ isInternal: false, said: 'open' }]);
  });

  test('are closed for each service, also after a move, and unknown names get an answer', async () => {
    {
      await using cluster = await start(false, { web: { networks: ['back'] }, tool: { network_mode: 'host' } });
      await (await cluster.faults.inject({ kind: 'kill', variant: 'move', nodes: ['web'] }, never)).heal(never);
      const both = (said: unknown): readonly object[] => [0, 1].map(() => ({ isInternal: true, said }));
      expect(await inEachService(dialGateway)).toEqual(both('closed'));
      expect(await inEachService((_, nameServers) => lookUp(nameServers))).toEqual(both('ENOTFOUND'));
      const answer: unknown = expect.stringMatching(/^(ENOTFOUND|ESERVFAIL)$/);
      expect(await inEachService(() => lookUp([engineResolver]))).toEqual(both(answer));
    }
    expect(await objectsOf(runId)).toEqual([]);
  });

  test('are named as a possible cause of a failed start', async () => {
    await expect(start(false, { web: { entrypoint: ['false'] } })).rejects.toThrow(/status 1.*"reachesOutside: true"/);
  });
});

async function start(reachesOutside: boolean, given: Readonly<Record<string, object>>): Promise<Cluster> {
  const directory = testFolder('project-networks-');
  const common = {
    image: await ensureNodeImage(await engineOrThrow()),
    entrypoint: ['node', '-e', server],
    labels: [label],
  };
  const services = Object.fromEntries(Object.entries(given).map(([name, own]) => [name, { ...common, ...own }]));
  writeFileSync(join(directory, 'c.yaml'), JSON.stringify({ services, networks: { back: {} } }));
  const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
  const keys = { compose: 'c.yaml', reachesOutside, services: ['web'], port: 8080, ready: 'GET /', register };
  writeFileSync(join(directory, 'shop.yaml'), JSON.stringify(keys));
  const { name, definition } = await loadDefinition(join(directory, 'shop.yaml'));
  const system = definedSystem({
    name,
    definition,
    settings: {},
    ...equalNodes(['web']),
    workload: 'register',
    image: null,
  });
  return new DockerEnvironment().start({ ...system, prepare: async () => {} }, { runId, directory, seed: 1 }, never);
}

/** Runs a program in each container. It gets the port of a server at the address of this machine in its network, and its name servers. */
async function inEachService(
  programOf: (port: number, nameServers: readonly string[]) => string,
): Promise<readonly object[]> {
  const { docker } = await engineOrThrow();
  const containers = await docker.listContainers({ filters: { label: [label] } });
  return Promise.all(
    containers.map(async ({ Id, NetworkSettings }) => {
      const { Internal, IPAM } = await docker.getNetwork(Object.keys(NetworkSettings.Networks).join()).inspect();
      const host = IPAM?.Config?.[0]?.Gateway;
      expect(host).toBeDefined();
      await using mock = createServer((socket) => socket.destroy()).listen(0, host);
      await once(mock, 'listening');
      const { HostConfig } = await docker.getContainer(Id).inspect();
      const program = programOf((mock.address() as AddressInfo).port, HostConfig.Dns ?? []);
      const said = await runInContainer(docker.getContainer(Id), `node -e '${program}'`, {});
      return { isInternal: Internal, said: said.trim() };
    }),
  );
}
