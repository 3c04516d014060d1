import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { hiddenSecrets } from '#foundation';
import type { TestedSystem } from '#harness/plan';
import { Combinations, HuntDraws, HuntMemory } from '#harness/search/testing';
import type { SystemDefinition } from '../definition.ts';
import { testedDefinition } from '../tested-definition.ts';
import { loadText } from '../yaml/testing/load-text.ts';
import { atPrimary } from './at-primary.ts';
import type { BundledClient, Promises } from './bundled-client.ts';
import { loginSecrets } from './login-secrets.ts';
import type { SpokenCluster } from './spoken-cluster.ts';
import { withBundledClient } from './with-bundled-client.ts';

const password = 'right-7f3a9c';
const nodes = ['a', 'b'];

/** Its primary is b, and each operation returns the port that it has gone to. */
const client: BundledClient = {
  usualPort: 1,
  dataFolders: () => [],
  logins: () => [],
  promises: () => ({ recovers: true }),
  ready: async ({ login }) => login.password === password || Promise.reject(new Error('denied')),
  areJoined: async () => false,
  workloads: {
    set: (at) =>
      atPrimary(
        at,
        async ({ name }) => name === 'b',
        ({ port }) => ({ perform: async () => port }),
      ),
  },
};

function spoken(
  ports: readonly number[],
  passwords: readonly string[],
  promises: Partial<SpokenCluster> = {},
  own: Partial<BundledClient> = {},
): SystemDefinition {
  const cluster = { nodes, ports: [], loginCount: passwords.length, data: ['/data'], recovers: true, ...promises };
  const secrets = loginSecrets(
    passwords.map((one) => ({ password: one })),
    [],
  );
  return withBundledClient(
    { compose: 'compose.yaml', startSeconds: 'tryWork' in own ? 5 : 0.01, ready: async () => false, workloads: {} },
    {
      client: { ...client, ...own },
      speaks: { system: 'mysql', role: null, ports, login: {}, hasReady: false },
      spoken: { cluster, secrets },
    },
  );
}

async function greeting(text: string): Promise<number> {
  const server = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .resume()
      .end(text),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

const mysql = 'J\0\0\0\n8.4.0\0';
const cluster = nodes.map((name, index) => ({ name, index, address: '127.0.0.1', all: nodes }));
const first = { name: 'a', index: 0, address: '127.0.0.1', all: nodes, cluster };

test('a client finds the port, the login and the primary', async () => {
  const ports = [await greeting('hello'), await greeting(mysql)];
  const session = await spoken(ports, ['wrong', password]).workloads['set']?.(first, {});
  expect([session?.answeredBy, await session?.perform('read', null)]).toEqual(['b', ports[1]]);
});

test('a wrong port, a wrong login and servers that are no cluster are refused', async () => {
  const [other, port] = [await greeting('hello'), await greeting(mysql)];
  await expect(spoken([other], [password]).ready(first, {})).rejects.toThrow('no port speaks mysql');
  await expect(spoken([port], ['wrong']).ready(first, {})).rejects.toThrow('denied; if the login is wrong');
  await expect(spoken([port], [password]).prepare?.(first, {})).rejects.toThrow('a, b did not become one cluster');
});

test('a login that connects but cannot do the work is passed over', async () => {
  const definition = spoken(
    [await greeting(mysql)],
    ['reader', password],
    {},
    {
      ready: async () => true,
      areJoined: async () => true,
      tryWork: client.ready,
      workloads: { set: ({ login }) => ({ perform: async () => login.password }) },
    },
  );
  await definition.prepare?.(first, {});
  expect(await (await definition.workloads['set']?.(first, {}))?.perform('read', null)).toBe(password);
});

test('each node is asked for its settings', async () => {
  const definition = spoken([await greeting(mysql)], [password], {}, { askSettings: async ({ name }) => ({ name }) });
  expect(await definition.askSettings?.(first)).toEqual({ a: { name: 'a' }, b: { name: 'b' } });
});

test.each<readonly [string, Partial<Promises>, string]>([
  ['sim', { faults: ['power'] }, 'power@all'],
  ['docker', { faults: ['power'] }, 'power@all'],
  ['docker', { faults: [] }, 'kill@all'],
  ['sim', { faults: ['stop'], without: ['kill'] }, 'stop@all'],
])('a hunt in %s with %j begins with %s, and stores no password', (environment, promises, nemesis) => {
  const tested: TestedSystem = testedDefinition({
    name: 'db',
    source: 'db',
    definition: spoken([], [password], promises),
    nodes,
  });
  const combinations = new Combinations(tested, { environment }, null);
  const draws = new HuntDraws(combinations, {
    memory: new HuntMemory(),
    untriedFaults: () => [],
    say: () => {},
  });
  const { plan, system } = tested.open(combinations.plan(draws.draw(5)));
  expect(plan.nemesis).toBe(nemesis);
  expect(draws.draw(6).sort).not.toBe('blackout');
  expect(JSON.stringify(plan)).not.toContain(password);
  expect(hiddenSecrets(password, system.secrets ?? {})).toBe('[LOGIN_1_PASSWORD]');
});

test.each([
  ['process: ./db\nspeaks: etcd', 'add "compose: FILE"'],
  ['compose: c.yaml\nspeaks: etdc', 'etcd'],
  ['compose: c.yaml\nspeaks: etcd\nregister: { read: "GET /{key}", write: "PUT /{key} {value}" }', 'remove "register"'],
  ['compose: c.yaml\nroles: { api: { clients: true }, db: { speaks: redis } }', 'db gets no clients'],
  ['compose: c.yaml\nroles: { a: { clients: true }, b: { clients: true, speaks: redis } }', 'in one role'],
])('refuses %j', (text, message) => {
  expect(() => loadText([text])).toThrow(message);
});
