import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { execaSync } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { definedSystem } from '#definitions';
import { testFolder } from '#foundation/testing';
import type { Cluster } from '#interfaces';
import { equalNodes } from '#nemesis';
import { loadDefinition } from '#systems';
import { unseenAddress } from '../blocked-attempts.ts';
import { containerOutput } from './container-output.ts';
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

  test('has a default route, and notices a call to the address of the clients', async () => {
    const { port, reachedAt } = await database();
    const serve = `dgram.createSocket("udp4").connect(9, "192.0.2.1", (error) => error ? process.exit(1) :
      http.createServer((request, answer) => {
        const call = net.connect(${port}, request.socket.remoteAddress.replace("::ffff:", "")).on("error", () => {});
        setTimeout(() => call.destroy(), 60000);
        answer.end();
      }).listen(8080))`;
    await using cluster = await start({ image: await image(), command: ['node', '-e', serve] });
    const { machine } = await networkOf(await containerOf(/-n1-holder$/));
    await expect.poll(() => cluster.blockedAttempts?.()).toEqual([{ service: 'n1', target: `${machine}:${port}` }]);
    expect(reachedAt).toEqual([]);
  });

  test('notices a datagram for another machine, which no log tells of', async () => {
    const { address, port, reachedAt } = await database();
    const serve = `dgram.createSocket("udp4").send("x", ${port}, "${address}"); http.createServer((_, answer) => answer.end()).listen(8080)`;
    await using cluster = await start({ image: await image(), command: ['node', '-e', serve] });
    await expect.poll(() => cluster.blockedAttempts?.()).toEqual([{ service: 'n1', target: unseenAddress }]);
    expect(reachedAt).toEqual([]);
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
      const targets = ['db.shop.invalid', `${address}:${port}`];
      expect(await cluster.blockedAttempts?.()).toEqual(
        expect.arrayContaining(targets.map((target) => expect.objectContaining({ service: 'web', target }))),
      );
    }
    expect(await objectsOf(runId)).toEqual([]);
  });

  test.for([
    ['any subnet', {}],
    ['a fixed subnet', { ipam: { config: [{ subnet: `198.19.${process.pid % 128}.0/24` }] } }],
  ] as const)(
    'keep a service with NET_ADMIN from this machine, with %s',
    { tags: ['root', 'iproute2'] },
    async ([, back]) => {
      const { address, port, reachedAt } = await database();
      const entrypoint = ['node', '-e', 'http.createServer((_, answer) => answer.end()).listen(8080)'];
      const web = { image: await image(), entrypoint, user: 'root', cap_add: ['NET_ADMIN'], networks: ['back'] };
      await using _cluster = await start({}, { services: { web }, networks: { back } });
      const container = await containerOf(/[-_]web[-_]1$/);
      const { bridge, machine } = await networkOf(container);
      await addRoute(container, address, machine);
      expect(await callFrom(container, [address, machine], port)).toEqual([]);
      expect(reachedAt).toEqual([]);

      // Without the guard the same calls arrive, so it is the guard that has stopped them.
      expect(rulesOfMachine()).toContain(bridge);
      // Two commands may stop it at the same time.
      const guard = await containerOf(/-guard$/);
      await guard.kill({ signal: 'SIGTERM' });
      await guard.kill({ signal: 'SIGTERM' }).catch(() => undefined);
      await guard.wait();
      expect(rulesOfMachine()).not.toContain(bridge);
      expect(await callFrom(container, [address, machine], port)).toEqual([address, machine].toSorted());
      expect(reachedAt).toContain('a datagram');
    },
  );

  test('leave no rule on this machine, not even that of a killed guard', { tags: ['root', 'iproute2'] }, async () => {
    const entrypoint = ['node', '-e', 'http.createServer((_, answer) => answer.end()).listen(8080)'];
    const bridgeOfRun = async (killsGuard: boolean): Promise<string> => {
      await using _cluster = await start({}, { services: { web: { image: await image(), entrypoint } } });
      if (killsGuard) await (await containerOf(/-guard$/)).kill();
      return (await networkOf(await containerOf(/[-_]web[-_]1$/))).bridge;
    };
    for (const bridge of [await bridgeOfRun(true), await bridgeOfRun(false)])
      expect(rulesOfMachine()).not.toContain(bridge);
  });

  test('keep the default route out of an internal network, and take no lookup of a peer for an attempt', async () => {
    const serve = `dns.lookup("db", () => { const socket = dgram.createSocket("udp4"); socket.connect(9, "192.0.2.1", () => {
      console.log(socket.address().address); http.createServer((_, answer) => answer.end()).listen(8080); }); })`;
    const common = { image: await image(), networks: ['back', 'front'] };
    const web = {
      ...common,
      entrypoint: ['node', '-e', serve],
      dns_search: ['corp.invalid'],
      dns_opt: ['ndots:1'],
      depends_on: ['db'],
    };
    const services = { web, db: { ...common, entrypoint: ['sleep', '600'] } };
    await using cluster = await start({}, { services, networks: { back: { internal: true }, front: {} } });
    const container = await containerOf(/[-_]web[-_]1$/);
    const networks = Object.entries((await container.inspect()).NetworkSettings.Networks);
    const own = (await containerOutput(container, {})).trim();
    expect(networks.find(([, { IPAddress }]) => IPAddress === own)?.[0]).toMatch(/-front$/);
    expect(await cluster.blockedAttempts?.()).toEqual([]);
  });

  test('are named if a service gives up at once and without a word', async () => {
    const { address, port } = await database();
    const giveUp = `net.connect(${port}, "${address}"); setTimeout(() => process.exit(1), 20)`;
    const web = { image: await image(), entrypoint: ['node', '-e', giveUp] };
    await expect(start({}, { services: { web } })).rejects.toThrow(`web tried to reach ${unseenAddress}`);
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

/** Sends a datagram and opens a connection to `port` of each host, from a container. Returns the hosts that took the connection. */
async function callFrom(
  container: Docker.Container,
  hosts: readonly string[],
  port: number,
): Promise<readonly string[]> {
  const calls = `for (const host of ${JSON.stringify(hosts)}) {
    dgram.createSocket("udp4").unref().send("x", ${port}, host, () => {});
    net.connect(${port}, host, () => console.log(host)).on("error", () => {}).resume();
  }
  setTimeout(process.exit, 2000)`;
  return (await runInContainer(container, `node -e '${calls}'`, {})).match(/\S+/g)?.toSorted() ?? [];
}

/** Leads a host through a gateway, with SIOCADDRT, because the image has no program for routes. */
function addRoute(container: Docker.Container, host: string, gateway: string): Promise<string> {
  const entry = `pack("x8 a16 a16 a16 S x62", map(pack_sockaddr_in(0, inet_aton($_)), @ARGV), 7)`;
  const script = `socket(S, AF_INET, SOCK_DGRAM, 0); $entry = ${entry}; ioctl(S, 0x890B, $entry) or die $!`;
  return runInContainer(container, `perl -MSocket -e '${script}' ${host} ${gateway} 255.255.255.255`, {});
}

async function containerOf(name: RegExp): Promise<Docker.Container> {
  const found = (await objectsOf(runId)).find((one) => name.test(one)) ?? expect.fail(`no container is named ${name}`);
  return (await engineOrThrow()).docker.getContainer(found);
}

/** The network of a container, with its bridge and the address that this machine has there. */
async function networkOf(container: Docker.Container): Promise<Readonly<{ bridge: string; machine: string }>> {
  const NetworkID = Object.values((await container.inspect()).NetworkSettings.Networks)[0]?.NetworkID ?? '';
  const { IPAM } = await (await engineOrThrow()).docker.getNetwork(NetworkID).inspect();
  return { bridge: `br-${NetworkID.slice(0, 12)}`, machine: IPAM?.Config?.[0]?.Gateway ?? '' };
}

function rulesOfMachine(): string {
  return ['iptables-save', 'ip6tables-save'].map((tool) => execaSync(tool, ['-t', 'mangle']).stdout).join('\n');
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
  const { port } = server.address() as AddressInfo;
  const datagrams = createSocket('udp4', () => reachedAt.push('a datagram')).bind(port);
  onTestFinished(() => void datagrams.close());
  await once(datagrams, 'listening');
  return { address, port, reachedAt };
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
