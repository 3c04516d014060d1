import { expect, test } from 'vitest';
import type { YamlDefinition } from '../schema/key-types.ts';
import type { PortProtocol } from '../speaks/port-protocol.ts';
import { settle } from './settle.ts';
import { withSettled } from './settled.ts';
import type { SeenService } from './watch-services.ts';

type Seen = Partial<SeenService>;

/** The whole definition after a look at these services, which each have a role. */
function settled(services: Readonly<Record<string, Seen>>, more: YamlDefinition = {}): YamlDefinition {
  const seen = Object.entries(services).map(
    ([name, own], order): SeenService => ({
      name,
      service: name,
      role: name,
      image: order,
      order,
      isBuilt: false,
      hasVolumes: false,
      restartsAlways: false,
      names: [],
      published: [],
      listed: [],
      mappings: [],
      health: null,
      paths: [],
      end: null,
      ports: [],
      startMs: 0,
      calls: [],
      requests: [],
      imageHasVolume: false,
      logTail: '',
      ...own,
    }),
  );
  const written = { ...more, roles: { ...Object.fromEntries(seen.map(({ role }) => [role, {}])), ...more.roles } };
  return withSettled(written, settle(written, seen).settled);
}

function asked(services: Readonly<Record<string, Seen>>, more?: YamlDefinition): string {
  const { roles = {}, operations } = settled(services, more);
  const probe = operations?.['probe'];
  return `${Object.keys(roles)
    .filter((name) => roles[name]?.clients)
    .join()} ${typeof probe === 'object' ? probe.request : 'speaks'}`;
}

const listens = (protocol: PortProtocol, port = 7000): Seen => ({ ports: [{ port, protocol }] });
/** Each answer is a path, a status and the services that it reaches. */
const serves = (...answers: readonly string[]): Seen => ({
  ...listens('http', 80),
  published: [80],
  requests: answers.map((answer) => {
    const [path = '', status, ...reaches] = answer.split(' ');
    return { port: 80, path, status: Number(status), reaches };
  }),
});
const db = listens('postgres');
const usesDb = { names: ['db'], calls: ['db'] };
const checked = { ...usesDb, health: { port: 80, path: '/up' } };
const web = { ...checked, ...serves('/up 200 db') };

test.each([
  [['/up 200', '/ 200 db'], '/'],
  [['/up 200 db', '/ 200 db'], '/up'],
  [['/ 302 db', '/login 200 db'], '/login'],
  [['/ 401 db', '/up 200'], '/up'],
])('of %j the clients ask %s', (answers, path) => {
  expect(asked({ db, web: { ...checked, ...serves(...answers) } })).toBe(`web GET ${path}`);
});

test('a proxy gets the clients only if it passes them on', () => {
  expect(asked({ db, web, edge: { names: ['web'], ...serves('/ 200', '/v1/up 200 web db') } })).toBe('edge GET /v1/up');
  expect(asked({ edge: { names: ['web'], ...serves('/ 200') }, db, web })).toBe('web GET /up');
});

test('a page that shows the database does not take the clients from the application', () => {
  const page = { ...usesDb, ...serves('/ 200 db') };
  expect(asked({ page, db, web })).toBe('web GET /up');
  expect(asked({ db, web: page, page })).toBe('web GET /');
  expect(asked({ db, web: { ...checked, ...serves('/up 200') }, page })).toBe('web GET /up');
});

test('jobs and tools lose their roles, but workers and unused databases keep them', () => {
  const { roles = {}, jobs } = settled({
    web: { ...web, names: ['db', 'mail', 'cache'] },
    db,
    cache: listens('redis'),
    worker: usesDb,
    fill: { ...usesDb, end: { code: 0 } },
    mail: { ...listens('smtp'), hasVolumes: true },
    metrics: { ...usesDb, ...serves('/ 200') },
    backup: { names: ['db'] },
  });
  expect([Object.keys(roles), jobs]).toEqual([['web', 'db', 'cache', 'worker'], ['fill']]);
});

test('a silent service keeps its role if it has the image of the application, but not with that of the database', () => {
  const { roles = {} } = settled({ web, db, worker: { names: ['db'], image: 0 }, backup: { names: ['db'], image: 1 } });
  expect(Object.keys(roles)).toEqual(['web', 'db', 'worker']);
});

test('a worker with the image of the application keeps its role although it has a page of metrics', () => {
  const withPage = { ...usesDb, ...serves('/ 200') };
  const { roles = {} } = settled({ web, db, worker: { ...withPage, image: 0 }, exporter: withPage });
  expect(Object.keys(roles)).toEqual(['web', 'db', 'worker']);
});

test('all servers of a store become one role, also beside its page and its own database', () => {
  const node = (port: number): Seen => ({ ...listens('postgres', port), image: 9, published: [port], calls: ['lock'] });
  const keys = settled({ lock: listens('etcd'), main: node(1), copy: node(2), page: serves('/ 200 main') });
  expect(keys).toEqual({
    roles: {
      lock: { port: 7000 },
      postgres: { clients: true, services: ['main', 'copy'], speaks: { system: 'postgres', ports: [1, 2] } },
    },
  });
});

test.each<readonly [Seen, string]>([
  [{ end: { code: 3 }, logTail: 'no key' }, 'web exited with status 3'],
  [{ published: [80] }, 'web never listened'],
  [serves('/ 503'), 'web failed each request (GET /: 503)'],
  [{ ...listens('tls', 443), published: [443] }, 'web:443 tls'],
])('a database never stands in for an application with %j', (own, sentence) => {
  expect(() => settled({ db: { ...db, published: [7000] }, web: { ...usesDb, ...own } })).toThrow(sentence);
});

test('written keys win', () => {
  const services = { web, db, page: serves('/ 200'), idle: {} };
  expect(asked(services, { roles: { page: { clients: true } } })).toBe('page GET /');
  const written = { operations: { pay: 'POST /pay' }, roles: { db: { port: 1 }, idle: { clients: false } } };
  expect(settled(services, written)).toMatchObject(written);
  expect(settled(services, written).operations).toEqual(written.operations);
});

test('the volume of an image makes its role keep data, if data is checked', () => {
  const services = { web: { ...serves('/ 200 db'), ...usesDb }, db: { ...db, imageHasVolume: true } };
  const { roles } = settled(services, { marks: { write: 'curl localhost -d text=a' } });
  expect([roles?.['web']?.imageHasVolume, roles?.['db']?.imageHasVolume]).toEqual([undefined, true]);
  expect(settled(services).roles?.['db']).not.toHaveProperty('imageHasVolume');
});
