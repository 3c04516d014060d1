import { expect, test } from 'vitest';
import type { ComposeFile, ComposeService } from './compose-file.ts';
import { ownProject } from './own-project.ts';

const parts = {
  networks: {
    default: { name: 'run-default', subnet: '198.18.3.0/24', hasFreeAddresses: true },
    raft: { name: 'run-raft', subnet: '10.5.0.0/16', hasFreeAddresses: false },
  },
  copies: new Map([['/repo/disk', 'run-copy-1']]),
  kindOf: (path: string) => (path.endsWith('.conf') ? ('file' as const) : ('folder' as const)),
  labels: { run: '1' },
};

function inRun(service: ComposeService, others: Readonly<Record<string, ComposeService>> = {}): ComposeService {
  return ownProject({ services: { node1: service, ...others } }, parts).services['node1'] ?? {};
}

test('a container name becomes a host name, because the name may already be in use', () => {
  const { networks, ...service } = inRun({ image: 'raft', container_name: 'leader-1' });
  expect(service).not.toHaveProperty('container_name');
  expect(networks).toEqual({ default: { ipv4_address: '198.18.3.10', aliases: ['leader-1'] } });
});

test('each service keeps its address across restarts, and static addresses are preserved', () => {
  const { services } = ownProject(
    { services: { a: {}, b: {}, c: { networks: { raft: { ipv4_address: '10.5.0.7' } } }, d: { networks: ['raft'] } } },
    parts,
  );
  expect(Object.values(services).map(({ networks }) => networks)).toEqual([
    { default: { ipv4_address: '198.18.3.10' } },
    { default: { ipv4_address: '198.18.3.11' } },
    { raft: { ipv4_address: '10.5.0.7' } },
    { raft: {} },
  ]);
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

test('writable folders are mounted as copies, and files as read-only', () => {
  const { volumes } = inRun({
    volumes: ['/repo/disk:/data:rw', '/repo/disk:/seed:ro', '/repo/a.conf:/etc/a.conf', 'data:/db'],
  });
  expect(volumes).toEqual([
    { type: 'volume', source: 'run-copy-1', target: '/data', volume: { nocopy: true } },
    { type: 'bind', source: '/repo/disk', target: '/seed', read_only: true },
    { type: 'bind', source: '/repo/a.conf', target: '/etc/a.conf', read_only: true },
    { type: 'volume', source: 'data', target: '/db' },
  ]);
});

test('an image built by the file is renamed, also in services that only use it', () => {
  const built = { image: 'raft:latest', build: { context: '/repo' } };
  const { services } = ownProject(
    { services: { a: built, b: { image: 'raft:latest' }, c: { image: 'nginx' } } },
    parts,
  );
  const images = Object.values(services).map(({ image }) => image);
  expect(images).toEqual([expect.stringMatching(/^ballotproof-compose:\w{16}$/), images[0], 'nginx']);
});

test('volumes and networks are private to the run, even external ones with fixed names', () => {
  const file: ComposeFile = { services: {}, volumes: { data: { name: 'prod', external: true } }, version: '3' };
  expect(ownProject(file, parts)).toEqual({
    services: {},
    networks: { default: { external: true, name: 'run-default' }, raft: { external: true, name: 'run-raft' } },
    volumes: { data: { labels: { run: '1' } }, 'run-copy-1': { external: true, name: 'run-copy-1' } },
  });
});
