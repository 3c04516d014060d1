import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { definedSystem } from '#definitions';
import { testFolder } from '#foundation/testing';
import type { Cluster } from '#interfaces';
import { equalNodes } from '#nemesis';
import { loadDefinition } from '#systems';
import { DockerEnvironment } from './docker-environment.ts';
import { engineOrThrow } from './engine.ts';
import { ensureNodeImage } from './node-image.ts';
import { runInContainer } from './run-in-container.ts';
import { objectsOf } from './testing/engine-objects.ts';

const never = new AbortController().signal;
const runId = `closed-network-${process.pid}`;

/** A server on all addresses of this machine. `address`: the one in the default bridge of the engine. */
type Database = Readonly<{ address: string; port: number; reachedAt: readonly string[] }>;

/** Dials the database at `hosts` and at the usual gateway of its own network. It serves only if it needs no database, or has reached one. */
const program = (hosts: readonly string[], port: number, needsIt: boolean): readonly string[] => [
  'node',
  '-e',
  `const gateway = Object.values(os.networkInterfaces()).flat().find((one) => !one.internal).address.split(".").with(3, "1").join(".");
  const dial = (host) => new Promise((end) => net.connect(${port}, host).on("end", () => end(true)).on("error", (error) => end(void console.log(error.message))).resume());
  Promise.all([gateway, ...${JSON.stringify(hosts)}].map(dial)).then((reached) =>
    ${needsIt} && !reached.includes(true) ? process.exit(1) : http.createServer((_, answer) => answer.end()).listen(8080));`,
];

describe('the network of an image', { tags: ['docker'] }, () => {
  test('is closed, and a start that fails for that reason says so', async () => {
    const { address, port, reachedAt } = await database();
    const command = `node -e '${program([address, 'db.shop.invalid'], port, true).at(-1)}'`;
    await expect(start({ image: await image(), command })).rejects.toThrow(
      /status 1.* n1 tried to reach db\.shop\.invalid.*"reachesOutside: true"/,
    );
    expect(reachedAt).toEqual([]);
    expect(await objectsOf(runId)).toEqual([]);
  });

  test('is open if the definition says so', async () => {
    const { address, port, reachedAt } = await database();
    const command = program([address], port, true);
    await using _cluster = await start({ image: await image(), command, reachesOutside: true });
    expect(reachedAt).toHaveLength(2);
  });
});

describe('the networks of a Compose file', { tags: ['docker', 'compose'] }, () => {
  test('are closed for each service, also after a move', async () => {
    const { address, port, reachedAt } = await database();
    const common = { image: await image(), extra_hosts: ['machine:host-gateway'] };
    const services = {
      web: { ...common, entrypoint: program(['machine', 'db.shop.invalid'], port, false), networks: ['back'] },
      tool: { ...common, entrypoint: program(['127.0.0.1', 'machine'], port, false), network_mode: 'host' },
    };
    {
      await using cluster = await start({}, { services, networks: { back: { external: true } } });
      await (await cluster.faults.inject({ kind: 'kill', variant: 'move', nodes: ['web'] }, never)).heal(never);
      expect(reachedAt).toEqual([]);
      expect(await askNameServer('gone.invalid')).toBe('ENOTFOUND');
      const targets = ['gone.invalid', 'db.shop.invalid', `${address}:${port}`];
      expect(await cluster.blockedAttempts?.()).toEqual(
        expect.arrayContaining(targets.map((target) => ({ service: 'web', target }))),
      );
    }
    expect(await objectsOf(runId)).toEqual([]);
  });

  test('are named if a service retries without a word until its start times out', async () => {
    const { address, port } = await database();
    const retry = `(function dial() { net.connect(${port}, "${address}").on("error", dial); })()`;
    const web = { image: await image(), entrypoint: ['node', '-e', retry] };
    await expect(start({ startSeconds: 1 }, { services: { web } })).rejects.toThrow(
      `web tried to reach ${address}:${port}`,
    );
  });

  test('are open if the definition says so', async () => {
    const { address, port, reachedAt } = await database();
    const web = { image: await image(), entrypoint: program([address], port, true) };
    await using _cluster = await start({ reachesOutside: true }, { services: { web } });
    expect(reachedAt).toHaveLength(2);
  });
});

/** Asks from the container of `web`, but not through the engine, which may ask nobody. */
async function askNameServer(name: string): Promise<string> {
  const { docker } = await engineOrThrow();
  const web = docker.getContainer((await objectsOf(runId)).find((one) => /[-_]web[-_]1$/.test(one)) ?? '');
  const servers = JSON.stringify((await web.inspect()).HostConfig.Dns);
  const asking = `dns.setServers(${servers}); dns.resolve4("${name}", ({ code }) => console.log(code))`;
  return (await runInContainer(web, `node -e '${asking}'`, {})).trim();
}

async function image(): Promise<string> {
  return ensureNodeImage(await engineOrThrow());
}

async function database(): Promise<Database> {
  const { IPAM } = await (await engineOrThrow()).docker.getNetwork('bridge').inspect();
  const address = (IPAM?.Config?.[0]?.Subnet ?? '').replace(/\d+\/\d+$/, '1');
  const reachedAt: string[] = [];
  const server = createServer((socket) => {
    reachedAt.push(socket.localAddress ?? '');
    socket.on('error', () => {}).end();
  }).listen(0, '0.0.0.0');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { address, port: (server.address() as AddressInfo).port, reachedAt };
}

async function start(own: object, compose?: object): Promise<Cluster> {
  const directory = testFolder('closed-network-');
  if (compose !== undefined) writeFileSync(join(directory, 'c.yaml'), JSON.stringify(compose));
  const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
  const origin = compose === undefined ? { nodes: 1 } : { compose: 'c.yaml', services: ['web'] };
  const keys = { ...origin, ...own, port: 8080, ready: 'GET /', register };
  writeFileSync(join(directory, 'shop.yaml'), JSON.stringify(keys));
  const { name, definition } = await loadDefinition(join(directory, 'shop.yaml'));
  const nodes = equalNodes([compose === undefined ? 'n1' : 'web']);
  const system = definedSystem({ name, definition, settings: {}, ...nodes, workload: 'register', image: null });
  return new DockerEnvironment().start({ ...system, prepare: async () => {} }, { runId, directory, seed: 1 }, never);
}
