import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { ComposeService } from '#harness/environments';
import { loadDefinition } from '#systems';
import { definitionText } from './definition-text.ts';
import { type Draft, draftOf } from './draft.ts';

type Services = Readonly<Record<string, ComposeService>>;

const folder = mkdtempSync(join(tmpdir(), 'ballotproof-draft-'));
afterAll(() => rmSync(folder, { recursive: true }));

const draft = (services: Services, disabled: Services = {}): Draft =>
  draftOf({ file: { name: 'shop', services }, disabled, path: 'compose.yaml' }, ['s3cr3t-known']);
const textOf = (one: Draft): string => definitionText(one, { compose: 'compose.yaml', schema: 'schema.json' });
const groups = (services: Services): readonly string[] =>
  draft(services).roles.map(({ name, services: own }) => `${name}: ${own.join(' ')}`);
const target = ({ operation }: Draft): string | null =>
  operation && `${operation.service.name}:${operation.port}${operation.path}`;
const checked = (url: string): ComposeService => ({ healthcheck: { test: ['CMD', 'curl', '-f', url] } });

function saved(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const web = { image: 'shop', ports: ['80:8000'] };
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
    [3, 'always'],
    [1, null],
    [1, 'on-failure'],
  ]);
});

test('jobs and tools get no role, and neither they nor databases get the clients', () => {
  const found = draft({
    adminer: { image: 'adminer', ports: ['8080:8080'] },
    db,
    queue: { image: 'rabbitmq:3-management', ports: ['15672:15672'] },
    schema: { image: 'shop', command: 'prepare' },
    fill: { image: 'shop', command: 'rake db:seed' },
    worker: { image: 'shop', command: ['sh', '-c', 'rake db:migrate && sidekiq'] },
    web: {
      ...web,
      ports: ['9229:9229', '80:8000'],
      depends_on: { schema: { condition: 'service_completed_successfully' } },
    },
  });
  expect(found.roles.map(({ name }) => name)).toEqual(['web', 'db', 'queue', 'worker']);
  expect(target(found)).toBe('web:8000/');
  expect(found.notes.join()).toContain('schema runs once');
  expect(found.guesses.join()).toMatch(/adminer is a tool.*fill runs once.*web speaks HTTP on port 8000/);
});

test.each([
  ['location / { proxy_pass http://api; }', 'edge:80/up'],
  ['location / { root /www; } location /v1/ { proxy_pass http://api/; }', 'edge:80/v1/up'],
  ['location / { root /www; } # proxy_pass http://api;', 'api:9000/up'],
])('beside an nginx with "%s" the clients ask %s', (config, asked) => {
  const volumes = [`${saved('site.conf', config)}:/etc/nginx/conf.d/default.conf`];
  const found = draft({
    edge: { image: 'nginx', ports: ['80:80'], volumes, ...checked('localhost/alive') },
    api: { image: 'shop', ...checked('http://localhost:9000/up') },
  });
  expect(target(found)).toBe(asked);
  expect(found.roles.find(({ name }) => name === 'api')?.ready).toMatchObject({ port: 9000, path: '/up' });
});

test('the stage of the Dockerfile that is built may have the port and the health check', () => {
  saved(
    'Dockerfile',
    'FROM node AS base\nENV PORT=3000\nFROM base AS run\nHEALTHCHECK --interval=5s \\\n CMD curl localhost:$PORT/up\nFROM nginx\nEXPOSE 80',
  );
  expect(target(draft({ api: { build: { context: folder, target: 'run' } } }))).toBe('api:3000/up');
  expect(target(draft({ api: { build: { context: folder } } }))).toBe('api:80/');
});

test('a profile is only enabled if the other services give the clients nothing to ask', () => {
  const disabled = { debug: { image: 'adminer', profiles: ['aid'] }, api: { ...web, profiles: ['app'] } };
  expect(draft({ db }, disabled).profiles).toEqual(['app']);
  expect(draft({ db, web }, disabled)).toMatchObject({ profiles: [], roles: { length: 2 } });
  expect(draft({ web: { ...web, profiles: ['on', 'aid'] } }, disabled).profiles).toEqual(['on']);
});

test.each([
  ['http://me:s3cr3t@localhost/up', '/up'],
  ['http://localhost/up?api_key=s3cr3t', '/up'],
  ['http://localhost/up?x=s3cr3t-known', '/up'],
  ['http://localhost/up/s3cr3t-known', '/'],
])('the secret in %s is not written', (url, path) => {
  const found = draft({ web: { ...web, ...checked(url) } });
  expect(target(found)).toBe(`web:80${path}`);
  expect(textOf(found)).not.toContain('s3cr3t');
});

test('the definition loads, whatever the services are called', async () => {
  const names = ['node', 'my.api', '3', 'true', 'kv', 'kv-2'];
  const services = Object.fromEntries(names.map((name) => [name, { image: name.replace('-2', '') }]));
  const text = textOf(draft({ ...services, data: { ...web, ...checked('localhost:8000/up?a=1,2') } }));
  const { definition } = await loadDefinition(saved('shop.yaml', text));
  expect(Object.entries(definition.roles ?? {}).map(([name, role]) => `${name}: ${role.services?.join(' ')}`)).toEqual([
    'data-service: data',
    'service-3: 3',
    'kv-group: kv kv-2',
    'my-api: my.api',
    'node-service: node',
    'true: true',
  ]);
  expect(definition.promisesRecovery).toBe(true);
  const filledIn = text.replaceAll(/# (?=order:|eventually:)/g, '');
  expect((await loadDefinition(saved('filled.yaml', filledIn))).definition.finalCheck).toBeDefined();
});

test('without HTTP the definition says what to add, and without a service there is none', () => {
  const found = draft({ db, worker: { image: 'shop' }, adminer: { image: 'adminer', ports: ['80:80'] } });
  expect(target(found)).toBeNull();
  expect(textOf(found)).toContain('CHANGE: No service seems to speak HTTP');
  expect(() => draft({ migrate: { image: 'shop' } })).toThrow('no service that can be tested. migrate runs once');
});
