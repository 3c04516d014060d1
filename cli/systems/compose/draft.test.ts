import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import type { ComposeService } from '#harness/cluster/testing';
import { loadDefinition } from '#systems';
import { definitionText } from './definition-text.ts';
import { type Draft, draftOf } from './draft.ts';

type Services = Readonly<Record<string, ComposeService>>;

const folder = suiteFolder('ballotproof-draft-');

const draft = (services: Services, disabled: Services = {}): Draft =>
  draftOf({
    file: { name: 'shop', services },
    disabled,
    paths: ['compose.yaml'],
    path: 'compose.yaml',
    folder,
    variables: {},
    compose: { file: 'docker', args: [], version: '2' },
  });
const textOf = (one: Draft): string =>
  definitionText(one, { compose: ['compose.yaml'], schema: 'schema.json', pasted: null });
const groups = (services: Services): readonly string[] =>
  draft(services).roles.map(({ name, services: own }) => `${name}: ${own.join(' ')}`);

function saved(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const web = { image: 'shop', ports: ['80:8000'], depends_on: { db: {} } };
const db = { image: 'postgres:16', ports: ['5432:5432'] };

test('copies of a program are one role, and other programs of the image are not', () => {
  const redis = (command?: string): ComposeService => ({ image: 'redis', command });
  expect(
    groups({
      'cache-main': redis(),
      'cache-replica': redis('redis-server --replicaof cache-main 6379'),
      'cache-3': redis('redis-server --sentinel'),
      watch1: redis('redis-sentinel /etc/1.conf'),
      watch2: redis('redis-sentinel /etc/2.conf'),
    }),
  ).toEqual(['cache-3: cache-3', 'cache: cache-main cache-replica', 'watch: watch1 watch2']);
  const vote = (name: string): ComposeService => ({ image: 'x/vote:1', command: `vote --id ${name} --peers oak,elm` });
  expect(groups({ oak: vote('oak'), elm: vote('elm') })).toEqual(['vote: elm oak']);
});

test.each<readonly [string, (name: string) => ComposeService]>([
  ['command', (name) => ({ command: `node ${name}.js` })],
  ['option', (name) => ({ command: `shop --mode=${name}` })],
  ['variable', (name) => ({ environment: { ROLE: name } })],
  ['mounted program', (name) => ({ volumes: [`/src/${name}:/app`] })],
])('web and worker stay apart if only their %s differs', (_, own) => {
  const service = (name: string): ComposeService => ({ image: 'shop', ...own(name) });
  expect(groups({ web: service('web'), worker: service('worker') })).toEqual(['web: web', 'worker: worker']);
});

test('a role has the replicas and the restart policy of its service', () => {
  const { roles } = draft({
    web: { ...web, deploy: { replicas: 3 }, restart: 'unless-stopped' },
    db,
    mailer: { image: 'mailer', restart: 'on-failure' },
  });
  expect(roles.map(({ nodeCount, restart }) => [nodeCount, restart])).toEqual([
    [1, null],
    [1, 'on-failure'],
    [3, 'always'],
  ]);
});

const socket = { volumes: ['/var/run/docker.sock:/var/run/docker.sock'] };

test('a side service that cannot start gets no role, and is named', () => {
  const { roles, notes, notSimulated } = draft({
    db,
    web: { ...web, labels: { 'edge.enable': 'true' }, depends_on: { db: {}, edge: {} } },
    edge: { ...socket, ports: ['443:443'] },
    meter: { pid: 'host', ports: ['91:91'], depends_on: { db: {} } },
  });
  expect([roles.map(({ name }) => name), notSimulated]).toEqual([['db', 'web'], []]);
  expect(notes.join()).toMatch(/edge is left out, because it mounts.*meter is left out of simulated runs.*"pid"/);
});

test('a service that the system needs is never left out', () => {
  expect(draft({ web, db: { ...db, pid: 'host' } }).notSimulated.join()).toContain('db cannot be simulated');
  expect(draft({ db, web: { ...web, pid: 'host' } }).notSimulated.join()).toContain('web cannot be simulated');
  expect(() => draft({ db, web: { ...web, ...socket } })).toThrow('the system needs web, but it mounts the socket');
  expect(() => draft({ db, web: { ...web, network_mode: 'host' } })).toThrow('"network_mode: host"');
});

test('a profile is only enabled if the other services have no application', () => {
  const disabled = { debug: { image: 'adminer', profiles: ['aid'] }, api: { ...web, profiles: ['app'] } };
  expect(draft({ db }, disabled).profiles).toEqual(['app']);
  expect(draft({ db, web }, disabled)).toMatchObject({ profiles: [], roles: { length: 2 } });
  expect(draft({ web: { ...web, profiles: ['on', 'aid'] } }, disabled).profiles).toEqual(['on']);
});

test('the definition loads, whatever the services are called', async () => {
  const names = ['node', 'my.api', '3', 'true', 'kv', 'kv-2', 'clients', 'constructor'];
  const services = Object.fromEntries(names.map((name) => [name, { image: name.replace('-2', '') }]));
  const text = textOf(draft({ ...services, data: web }));
  const { definition } = await loadDefinition(saved('shop.yaml', text));
  expect(Object.entries(definition.roles ?? {}).map(([name, role]) => `${name}: ${role.services?.join(' ')}`)).toEqual([
    'service-3: 3',
    'clients-service: clients',
    'constructor-service: constructor',
    'data-service: data',
    'kv-group: kv kv-2',
    'my-api: my.api',
    'node-service: node',
    'true: true',
  ]);
});

test('without a service there is no definition', () => {
  expect(() => draft({ web: { scale: 0 } })).toThrow('no service that can be tested. web has no replicas');
});
