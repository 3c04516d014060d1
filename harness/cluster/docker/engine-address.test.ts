import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { engineAddress } from './engine-address.ts';

let home = '';
beforeEach(() => {
  home = testFolder('engine-address-');
});

const desktop = 'unix:///home/me/.docker/desktop/docker.sock';

test('the current Docker context resolves to the Docker Desktop socket', () => {
  writeContext('desktop-linux', desktop);
  select('desktop-linux');
  expect(engineAddress({ env: {}, home })).toEqual({
    name: `${desktop} (Docker context "desktop-linux")`,
    options: { socketPath: '/home/me/.docker/desktop/docker.sock' },
    variables: { DOCKER_CONTEXT: 'desktop-linux' },
  });
});

test('DOCKER_CONTEXT overrides the current context, and DOCKER_HOST overrides both', () => {
  writeContext('desktop-linux', desktop);
  writeContext('rootless', 'unix:///run/user/1000/docker.sock');
  select('desktop-linux');
  const env = { DOCKER_CONTEXT: 'rootless' };
  expect(engineAddress({ env, home })).toMatchObject({ options: { socketPath: '/run/user/1000/docker.sock' } });
  const DOCKER_HOST = 'unix:///tmp/other.sock';
  expect(engineAddress({ env: { ...env, DOCKER_HOST }, home })).toEqual({
    name: DOCKER_HOST,
    options: {},
    variables: { DOCKER_HOST, DOCKER_CONTEXT: '' },
  });
});

test('DOCKER_CONFIG sets the folder that holds the contexts', () => {
  writeContext('desktop-linux', desktop);
  select('desktop-linux');
  const env = { DOCKER_CONFIG: join(home, '.docker') };
  expect(engineAddress({ env, home: '/nowhere' })).toMatchObject({ name: expect.stringContaining(desktop) as string });
});

test('a TCP context supplies its port and TLS keys', () => {
  const id = writeContext('lab', 'tcp://lab.example:2376');
  const keys = join(home, '.docker/contexts/tls', id, 'docker');
  mkdirSync(keys, { recursive: true });
  for (const file of ['ca', 'cert', 'key']) writeFileSync(join(keys, `${file}.pem`), `the ${file}`);
  expect(engineAddress({ env: { DOCKER_CONTEXT: 'lab' }, home })).toMatchObject({
    options: { host: 'lab.example', port: '2376', protocol: 'https', ca: 'the ca', cert: 'the cert', key: 'the key' },
  });
});

test.each([
  { host: null, reason: 'the Docker context "lab" does not exist or names no host' },
  { host: 'ssh://me@lab', reason: 'ssh://me@lab (Docker context "lab") is neither a socket nor a TCP address' },
])('a context with the host $host is rejected with a remedy', ({ host, reason }) => {
  if (host !== null) writeContext('lab', host);
  const remedy = expect.stringContaining('docker context use') as string;
  expect(engineAddress({ env: { DOCKER_CONTEXT: 'lab' }, home })).toEqual({ reason, remedy });
});

test('without a context the socket of a rootless engine is found', () => {
  select('default');
  const socket = join(home, '.docker/run/docker.sock');
  mkdirSync(join(home, '.docker/run'), { recursive: true });
  writeFileSync(socket, '');
  const ofSystem = '/var/run/docker.sock';
  expect(engineAddress({ env: {}, home })).toMatchObject({ name: existsSync(ofSystem) ? ofSystem : socket });
});

/** Writes a context as `docker context create` does, and returns its id. */
function writeContext(name: string, host: string): string {
  const id = createHash('sha256').update(name).digest('hex');
  const directory = join(home, '.docker/contexts/meta', id);
  mkdirSync(directory, { recursive: true });
  const meta = { Name: name, Metadata: {}, Endpoints: { docker: { Host: host, SkipTLSVerify: false } } };
  writeFileSync(join(directory, 'meta.json'), JSON.stringify(meta));
  return id;
}

function select(context: string): void {
  mkdirSync(join(home, '.docker'), { recursive: true });
  writeFileSync(join(home, '.docker/config.json'), JSON.stringify({ currentContext: context }));
}
