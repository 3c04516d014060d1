import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import type { ComposeFile } from '#harness/cluster';
import type { ComposeService } from '#harness/cluster/testing';
import { type DeclaredService, declaredServices } from './declared-service.ts';

const folder = suiteFolder('ballotproof-declared-');

function saved(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function first(services: ComposeFile['services'], path = ''): DeclaredService | undefined {
  const found = Object.keys(services).map((node) => ({
    node,
    service: node,
    origin: '',
    hasVolumes: false,
    isContacted: false,
  }));
  return declaredServices({ file: { name: 'shop', services }, paths: [path] }, found, {}, ['s3cr3t-known'])[0];
}

const checked = (url: string): ComposeService => ({ healthcheck: { test: ['CMD', 'curl', '-f', url] } });

test.each([
  'location / { root /www; } location /v1/ { proxy_pass http://api/; }',
  'handle_path /v1/* { reverse_proxy api:9000 }',
  'ProxyPass "/v1" "http://api/"',
])('a proxy with "%s" is asked for the health check behind it', (config) => {
  const volumes = [`${saved('site.conf', config)}:/etc/site.conf`];
  expect(first({ edge: { volumes }, api: checked('localhost:9000/up') })?.paths).toContain('/v1/up');
});

test('the stage of the Dockerfile that is built may have the port and the health check', () => {
  saved(
    'Dockerfile',
    'FROM node AS base\nENV PORT=3000\nFROM base AS run\nHEALTHCHECK --interval=5s \\\n CMD curl localhost:$PORT/up\nFROM nginx\nEXPOSE 80',
  );
  expect(first({ api: { build: { context: folder, target: 'run' } } })?.health).toEqual({ port: 3000, path: '/up' });
  expect(first({ api: { build: { context: folder } } })).toMatchObject({ health: null, listed: [80] });
});

test('the order is that of the file', () => {
  const path = saved('compose.yaml', 'services:\n  web:\n    depends_on:\n      db: {}\n  page: {}\n  db: {}\n');
  expect(first({ db: {}, page: {}, web: {} }, path)?.order).toBe(2);
});

test.each([
  ['http://me:s3cr3t@localhost/up', '/up'],
  ['http://localhost/up?api_key=s3cr3t', '/up'],
  ['http://localhost/up?x=s3cr3t-known', '/up'],
  ['http://localhost/up/s3cr3t-known', '/'],
])('the secret in %s is not kept', (url, path) => {
  const found = first({ web: checked(url) });
  expect(found?.paths[0]).toBe(path);
  expect(JSON.stringify(found)).not.toContain('s3cr3t');
});
