import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { planTests } from '#harness/run';
import type { LocalNode } from '#interfaces';
import type { Settings } from '../definitions/definition.ts';
import { loadDefinition } from './load-definition.ts';
import { loadSystem } from './load-system.ts';

let programs = '';
let data = '';

beforeEach(() => {
  programs = testFolder('local-forms-');
  data = join(programs, `it's "$data"`);
  mkdirSync(join(data, 'zookeeper'), { recursive: true });
});

function standIn(name: string, script = 'printf "%s\\n" "$@"'): void {
  writeFileSync(join(programs, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

function written(file: string): string {
  return readFileSync(join(data, file), 'utf8');
}

/** Runs the command of n2 with stand-ins as its only programs. Its named ports are `first`, ..., and those of nK are advertised as K00, ... */
async function start(system: string, set: Settings = {}, first = 7000): Promise<readonly [number | undefined, string]> {
  const { process: command, ports = {}, settings } = (await loadDefinition(system)).definition;
  const all = ['n1', 'n2', 'n3'];
  const byName = <T>(valueOf: (place: number) => T): Readonly<Record<string, T>> =>
    Object.fromEntries(Object.keys(ports).map((name, place) => [name, valueOf(place)]));
  const at: LocalNode = {
    name: 'n2',
    index: 1,
    all,
    address: '127.0.0.1',
    port: 6000,
    peers: {},
    data,
    namedPorts: byName((place) => first + place),
    advertised: byName((place) => Object.fromEntries(all.map((node) => [node, `127.0.0.1:${node[1]}0${place}`]))),
  };
  const script = command?.(at, { ...settings, ...set }, 'first') ?? '';
  const options = { env: { PATH: programs }, reject: false, timeout: 120_000 } as const;
  const { exitCode, stdout } = execaSync('/bin/sh', ['-c', script], options);
  return [exitCode, stdout];
}

test.each([
  ['etcd', 'etcd is not on PATH; install the Debian package etcd-server'],
  ['redis', 'redis-server is not on PATH; install the Debian package redis-server'],
  ['valkey', 'valkey-server is not on PATH; install the package valkey-server'],
  ['zookeeper', 'has no zookeeper*.jar; correct --set jars'],
])('%s says what is missing', async (system, sentence) => {
  expect(await start(system, { jars: data })).toEqual([127, expect.stringContaining(sentence)]);
});

test('etcd listens on its own ports, and names only advertised ones to its peers', async () => {
  standIn('etcd');
  const words = (await start('etcd', { 'snapshot-count': '9' }))[1].split('\n');
  const flags = ['data-dir', 'listen-client-urls', 'listen-peer-urls', 'initial-cluster', 'snapshot-count'];
  expect(flags.map((flag) => words[words.indexOf(`--${flag}`) + 1])).toEqual([
    `${data}/etcd`,
    'http://127.0.0.1:6000',
    'http://127.0.0.1:7000',
    'n1=http://127.0.0.1:100,n2=http://127.0.0.1:200,n3=http://127.0.0.1:300',
    '9',
  ]);
});

/** The sentinel would run for longer than the command may. */
const redisStandIn = 'case $1 in *sentinel*) exec /bin/sleep 60;; *) echo "$@"; exit 3;; esac';

test('Redis announces its advertised ports, and ends with its server', async () => {
  standIn('redis-server', redisStandIn);
  expect(await start('redis')).toEqual([3, './redis.conf --port 7000']);
  expect(written('redis.conf')).toMatch(/^bind 127.0.0.1$.*^replica-announce-port 200$.*^replicaof 127.0.0.1 100$/ms);
  expect(written('sentinel.conf')).toMatch(/^sentinel announce-port 201$.*^sentinel monitor main 127.0.0.1 100 2$/ms);
});

test('Redis keeps the file that it has rewritten, and gets its new port', async () => {
  standIn('redis-server', redisStandIn);
  writeFileSync(join(data, 'redis.conf'), 'port 7000\n');
  expect(await start('redis', {}, 8000)).toEqual([3, './redis.conf --port 8000']);
  expect(written('redis.conf')).toBe('port 7000\n');
});

test.each([
  ['all addresses behind a proxy', 7000, '0.0.0.0:7000:7001'],
  ['loopback without one', 200, '127.0.0.1:200:201'],
])('ZooKeeper listens for its peers on %s', async (_, first, own) => {
  standIn('java');
  writeFileSync(join(data, 'zookeeper-3.9.3.jar'), '');
  expect((await start('zookeeper', { jars: data }, first))[1]).toContain(`-cp\n${data}/*\n`);
  expect(written('zookeeper/myid')).toBe('2\n');
  expect(written('zoo.cfg')).toContain(`server.1=127.0.0.1:100:101\nserver.2=${own}\nserver.3=127.0.0.1:300:301\n`);
});

test('ZooKeeper does not start the installed jars in place of another version', async () => {
  standIn('java');
  vi.stubEnv('BALLOTPROOF_UNPACKED', data);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await start('zookeeper', { version: '3.9' })).toEqual([127, expect.stringContaining('version has no jars')]);
});

test('NATS advertises its route, and has the setting sync', async () => {
  standIn('nats-server');
  await start('nats', { sync: 'always' });
  expect(written('nats.conf')).toMatch(/sync_interval: always.*listen: "127.0.0.1:7000", advertise: "127.0.0.1:200"/s);
});

test.each(['etcd', 'redis', 'valkey', 'zookeeper', 'nats'])(
  '%s prefers Docker, and keeps data as a process',
  async (name) => {
    const system = await loadSystem(name);
    const workload = name === 'nats' ? 'set' : 'register';
    const requests = [{ workload }, { workload, environment: 'process', nemesis: 'power', set: ['version='] }];
    expect(requests.map((request) => planTests(system, request)[0]?.plan.environment)).toEqual(['docker', 'process']);
  },
);

test.each([
  [{ set: ['version=8.8.0'] }, '--set version does not work on processes; use --environment docker or sim.'],
  [{ image: 'redis:8' }, '--image needs containers; use --environment docker or sim.'],
  [{ nemesis: 'kill@sentinel' }, 'redis has no containers here'],
])('%j is refused for processes', async (request, sentence) => {
  const system = await loadSystem('redis');
  expect(() => planTests(system, { environment: 'process', ...request })).toThrow(sentence);
});
