import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa, execaSync } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { definedSystem } from '#definitions';
import { testFolder } from '#foundation/testing';
import type { Cluster, Environment } from '#interfaces';
import { equalNodes } from '#nemesis';
import { loadDefinition } from '#systems';
import { DockerEnvironment } from './docker/docker-environment.ts';
import { engineOrThrow } from './docker/engine.ts';
import { ensureNodeImage } from './docker/node-image.ts';
import { removeLabelled } from './docker/remove-cluster.ts';
import { ProcessEnvironment } from './process/process-environment.ts';

const never = new AbortController().signal;
const runId = `outside-${process.pid}`;
const [here, there] = [1, 2].map((last) => `198.19.${128 + (process.pid % 128)}.${last}`);
const refusal = (service: string): RegExp =>
  new RegExp(`^${service} has dialled another machine, at ${there}:5432, .*"reachesOutside: true"`);

/** It passes each PUT on to the database, in a connection of its own. `isPooled`: it also keeps one from its start on. */
const app = (isPooled: boolean): string => `${isPooled ? `net.connect(5432, "${there}");` : ''}
  http.createServer((request, answer) => request.method !== "PUT" ? answer.end() :
    http.request("http://${there}:5432", { method: "PUT", agent: false }, (got) => { got.resume(); answer.end(); })
      .on("error", () => answer.end()).end()).listen(process.argv[1])`;

describe('a process', { tags: ['root', 'iproute2'] }, () => {
  const startProcess = (isPooled: boolean, keys: object = {}): Promise<Cluster> =>
    start(new ProcessEnvironment(), {
      process: `exec ${process.execPath} -e '${app(isPooled)}' {port}`,
      nodes: 1,
      ...keys,
    });

  test('with a connection to another machine is refused before the first write, unless the definition allows it', async () => {
    const writes = await otherMachine();
    await expect(startProcess(true)).rejects.toThrow(refusal('n1'));
    expect(writes).toEqual([]);
    await using cluster = await startProcess(true, { reachesOutside: true });
    await write(cluster);
    await expect.poll(() => writes).toEqual(['PUT']);
  });

  test('with short connections is stopped, but not for those of other programs', async () => {
    await otherMachine();
    await using cluster = await startProcess(false);
    for (let count = 0; count < 100; count += 1)
      await fetch(`http://${there}:5432`, { headers: { connection: 'close' } });
    expect(cluster.lost?.aborted).toBe(false);
    for (let count = 0; count < 5000 && cluster.lost?.aborted === false; count += 1) await write(cluster);
    expect(() => cluster.lost?.throwIfAborted()).toThrow(refusal('n1'));
  });
});

describe('a running container', { tags: ['docker', 'root', 'iproute2'] }, () => {
  const keys = { containers: `ballotproof.test=${runId}`, services: ['n1'], port: 8080 };

  test('does not get through, not even with a request that waits when the run ends', async () => {
    const writes = await otherMachine();
    await container('n1', false);
    const cluster = await start(new DockerEnvironment(), keys);
    {
      await using _started = cluster;
      await write(cluster); // only a reset lets it answer
      expect(() => cluster.lost?.throwIfAborted()).toThrow(refusal('n1'));
      expect(writes).toEqual([]);
    }
    await write(cluster);
    await expect.poll(() => writes).toEqual(['PUT']);
  });

  test('is refused if another container of its project has such a connection', async () => {
    await otherMachine();
    await Promise.all([container('n1', false), container('proxy', true)]);
    await expect(start(new DockerEnvironment(), keys)).rejects.toThrow(refusal('proxy'));
  });
});

async function write(cluster: Cluster): Promise<void> {
  const { host, port } = cluster.addressOf?.('n1').client ?? expect.fail('the node has no address');
  await fetch(`http://${host}:${port}`, { method: 'PUT' }).catch(() => undefined);
}

/** Starts a database in a network namespace. The result gets its writes. */
async function otherMachine(): Promise<readonly string[]> {
  const link = `bp${process.pid}`;
  const ip = (words: string): unknown => execaSync('ip', words.split(' '));
  ip(`netns add ${runId}`);
  onTestFinished(() => void ip(`netns delete ${runId}`));
  ip(`link add ${link} type veth peer name eth0 netns ${runId}`);
  onTestFinished(() => void ip(`link delete ${link}`));
  ip(`address add ${here}/30 dev ${link}`);
  ip(`link set ${link} up`);
  ip(`-n ${runId} address add ${there}/30 dev eth0`);
  ip(`-n ${runId} link set eth0 up`);
  const serve = `http.createServer(({ method }, answer) => setTimeout(() => answer.end(), 5, console.log(method))).listen(5432, () => console.log("up"))`;
  const server = execa('ip', ['netns', 'exec', runId, process.execPath, '-e', serve], { reject: false });
  onTestFinished(() => void server.kill());
  const writes: string[] = [];
  await new Promise((resolve) =>
    server.stdout.on('data', (chunk: Buffer) => resolve(writes.push(...(String(chunk).match(/PUT/g) ?? [])))),
  );
  return writes;
}

async function container(service: string, isPooled: boolean): Promise<void> {
  const engine = await engineOrThrow();
  const created = await engine.docker.createContainer({
    Image: await ensureNodeImage(engine),
    Labels: { 'ballotproof.test': runId, 'com.docker.compose.service': service },
    Entrypoint: ['node', '-e', app(isPooled), '8080'],
    Cmd: [],
    ExposedPorts: { '8080/tcp': {} },
  });
  onTestFinished(() => removeLabelled(engine.docker, `ballotproof.test=${runId}`));
  await created.start();
}

async function start(environment: Environment, keys: object): Promise<Cluster> {
  const directory = testFolder('outside-');
  const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
  writeFileSync(join(directory, 'shop.yaml'), JSON.stringify({ ...keys, ready: 'GET /', register }));
  const { name, definition } = await loadDefinition(join(directory, 'shop.yaml'));
  const system = definedSystem({
    name,
    definition,
    settings: {},
    ...equalNodes(['n1']),
    workload: 'register',
    image: null,
  });
  return environment.start({ ...system, prepare: async () => {} }, { runId, directory, seed: 1 }, never);
}
