import { expect, test } from 'vitest';
import type { ComposeFile, ComposeService } from './compose-file.ts';
import { ownProject } from './own-project.ts';

const parts = {
  networks: {
    default: { name: 'run-default', addresses: { node1: '198.18.3.10' } },
    raft: { name: 'run-raft', addresses: {} },
  },
  copies: new Map([['/repo/disk', 'run-copy-1']]),
  kindOf: (path: string) => (path.endsWith('.conf') ? ('file' as const) : ('folder' as const)),
  labels: { run: '1' },
};

function inRun(service: ComposeService, others: Readonly<Record<string, ComposeService>> = {}): ComposeService {
  return ownProject({ name: 'shop', services: { node1: service, ...others } }, parts).services['node1'] ?? {};
}

test('a container name becomes a host name, because the name may already be in use', () => {
  const { networks, ...service } = inRun({ image: 'raft', container_name: 'leader-1' });
  expect(service).not.toHaveProperty('container_name');
  expect(networks).toEqual({
    default: { ipv4_address: '198.18.3.10', aliases: ['leader-1', 'node1.shop_default', 'leader-1.shop_default'] },
  });
});

test('the default container names of both generations of Compose are host names', () => {
  expect(inRun({}).networks).toMatchObject({
    default: { aliases: expect.arrayContaining(['shop-node1-1', 'shop_node1_1']) },
  });
});

test('a service starts without its profile, and without optional services that do not start', () => {
  const service = inRun({ profiles: ['big'], depends_on: { db: {}, tool: { required: false } } }, { db: {} });
  expect([service.profiles, service.depends_on]).toEqual([undefined, { db: {} }]);
});

test('ports are listed for the clients, but not published', () => {
  const service = inRun({ ports: ['8001:8000', { target: 9000 }], labels: ['team=db=1'] });
  expect(service).not.toHaveProperty('ports');
  expect(service.labels).toEqual({
    team: 'db=1',
    run: '1',
    'ballotproof.ports': '8000,9000',
    'ballotproof.published': '8001:8000',
  });
});

test('a file with a copy is mounted from there, and stays read-only for its readers', () => {
  const services = { node1: { volumes: ['/repo/a.conf:/a.conf', '/repo/a.conf:/b.conf:ro'] } };
  const fileCopies = new Map([['/repo/a.conf', '/copy']]);
  expect(ownProject({ services }, { ...parts, fileCopies }).services['node1']?.volumes).toEqual([
    { type: 'bind', source: '/copy', target: '/a.conf', read_only: false },
    { type: 'bind', source: '/copy', target: '/b.conf', read_only: true },
  ]);
});

test('writable folders are mounted as copies, also by their readers, and files without a copy as read-only', () => {
  const { volumes } = inRun({
    volumes: ['/repo/disk:/data:rw', '/repo/disk:/seed:ro', '/repo/a.conf:/etc/a.conf', 'data:/db'],
  });
  expect(volumes).toEqual([
    { type: 'volume', source: 'run-copy-1', target: '/data', volume: { nocopy: true } },
    { type: 'volume', source: 'run-copy-1', target: '/seed', volume: { nocopy: true }, read_only: true },
    { type: 'bind', source: '/repo/a.conf', target: '/etc/a.conf', read_only: true },
    { type: 'volume', source: 'data', target: '/db' },
  ]);
});

test.each([
  ['raft:latest', 'raft:latest'],
  ['raft', 'raft:latest'],
  ['docker.io/library/raft:latest', 'raft'],
  [undefined, 'shop-builder'],
])('an image built as %s is renamed, also in a service that uses it as %s', (name, used) => {
  const builder = { ...(name !== undefined && { image: name }), build: { context: '/repo', tags: ['raft:1'] } };
  const services = { builder, user: { image: used, pull_policy: 'always' }, other: { image: 'raft:2' } };
  const own = ownProject({ name: 'shop', services }, parts).services;
  const images = Object.values(own).map(({ image }) => image);
  expect(images).toEqual([expect.stringMatching(/^ballotproof-compose:\w{16}$/), images[0], 'raft:2']);
  expect(JSON.stringify(own)).not.toMatch(/raft:1|pull_policy/);
});

test('volumes and networks are private to the run, even external ones with fixed names', () => {
  const file: ComposeFile = { services: {}, volumes: { data: { name: 'prod', external: true } }, version: '3' };
  expect(ownProject(file, parts)).toEqual({
    services: {},
    networks: { default: { external: true, name: 'run-default' }, raft: { external: true, name: 'run-raft' } },
    volumes: { data: { labels: { run: '1' } }, 'run-copy-1': { external: true, name: 'run-copy-1' } },
  });
});

test('a node gets a folder for its assertions, and a library, in place of its own', () => {
  const services = {
    listed: { environment: ['A', 'ANTITHESIS_OUTPUT_DIR=/own'] },
    mapped: { environment: { A: '1' }, volumes: ['/stub.so:/usr/lib/libvoidstar.so:ro'] },
    proxy: {},
  };
  const assertions = new Map(
    ['listed', 'mapped'].map((node) => [node, { folder: `/run/${node}`, library: '/ours.so' }]),
  );
  const { listed, mapped, proxy } = ownProject({ name: 'shop', services }, { ...parts, assertions }).services;
  const target = '/ballotproof-assertions';
  expect(listed?.['environment']).toEqual([
    `ANTITHESIS_OUTPUT_DIR=${target}`,
    `ANTITHESIS_SDK_LOCAL_OUTPUT=${target}/local.jsonl`,
    'A',
  ]);
  expect(mapped).toMatchObject({
    environment: { A: '1', ANTITHESIS_OUTPUT_DIR: target },
    volumes: [
      { type: 'bind', source: '/run/mapped', target },
      { source: '/ours.so', target: '/usr/lib/libvoidstar.so' },
    ],
  });
  expect(proxy).not.toHaveProperty('volumes');
});
