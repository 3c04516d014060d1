import { expect, test } from 'vitest';
import { mountOf, writableFolders } from './mounts.ts';

const kinds = {
  '/repo/disk': 'folder',
  '/repo/new': 'missing',
  '/repo/a.conf': 'file',
  '/dev/net/tun': 'other',
} as const;
const about = {
  path: 'c.yml',
  kindOf: (path: string) => (path in kinds ? kinds[path as keyof typeof kinds] : 'folder'),
};

test('writable mounted folders are listed once each, including those that do not exist yet', () => {
  const volumes = [
    '/repo/disk:/a',
    '/repo/disk:/b:rw,z',
    '/repo/new:/c',
    '/repo/a.conf:/d',
    '/x:/e:ro',
    '/sys/fs:/f',
    'v:/g',
  ];
  expect(writableFolders({ services: { a: { volumes }, b: { volumes: ['/repo/disk:/a'] } } }, about)).toEqual([
    '/repo/disk',
    '/repo/new',
  ]);
});

test.each(['/var/run/docker.sock', '/var/run', '/'])('mounting the engine socket through %s is rejected', (source) => {
  const services = { spy: { volumes: [{ type: 'bind', source, target: '/x', read_only: true }] } };
  expect(() => writableFolders({ services }, about)).toThrow(
    `c.yml: the service spy could reach other containers through the socket of the engine in ${source}; remove this volume.`,
  );
});

test('short volume syntax is equivalent to long syntax', () => {
  expect(mountOf('/data')).toEqual({ type: 'volume', target: '/data' });
  expect(mountOf('data:/data:ro')).toEqual({ type: 'volume', source: 'data', target: '/data', read_only: true });
});
