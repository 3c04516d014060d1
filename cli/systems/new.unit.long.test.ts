import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { newSystem } from './new.ts';

let folder: string;
beforeEach(() => {
  folder = join(mkdtempSync(join(tmpdir(), 'ballotproof-new-')), 'shop');
  mkdirSync(folder);
});
afterEach(() => rmSync(join(folder, '..'), { recursive: true }));

const write = (path: string, text: string): void => writeFileSync(join(folder, path), text);
const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
const stack = 'services:\n  web: { image: shop, ports: ["80:80"] }\n';

test('the Compose file of the folder is read with its override file and .env', { tags: ['compose'] }, async () => {
  write('docker-compose.yml', stack);
  write('docker-compose.override.yml', 'services:\n  web: { restart: "${POLICY}" }\n');
  write('.env', 'A=1\rPOLICY=always\r');
  expect(await newSystem([], {}, folder)).toBe(0);
  expect(read('shop.yaml')).toMatch(/^compose: .\/docker-compose.yml$[^]*restart: always/m);
  write('shop.yaml', 'mine');
  await expect(newSystem([], {}, folder)).rejects.toThrow('shop.yaml already exists');
  await expect(newSystem(['compose'], {}, folder)).rejects.toThrow('Compose would take compose.yaml');
  expect(read('shop.yaml')).toBe('mine');
});

test('a Compose file can be named, alone or after a name', { tags: ['compose'] }, async () => {
  mkdirSync(join(folder, 'deploy'));
  write('deploy/stack.yml', stack);
  await newSystem(['deploy/stack.yml'], {}, folder);
  await newSystem(['other', 'deploy/stack.yml'], {}, folder);
  for (const file of ['deploy.yaml', 'other.yaml']) expect(read(file)).toContain('compose: ./deploy/stack.yml');
  await expect(newSystem(['deploy/none.yml'], {}, folder)).rejects.toThrow('there is no Compose file');
});

test('several Compose files are merged, and a misspelt policy is refused', { tags: ['compose'] }, async () => {
  write('a.yml', stack);
  write('b.yml', 'services:\n  web: { restart: allways }\n');
  await expect(newSystem(['a.yml', 'b.yml'], {}, folder)).rejects.toThrow(/web has "restart: allways".*"always"/);
  write('b.yml', 'services:\n  web: { restart: always }\n');
  await newSystem(['both', 'a.yml', 'b.yml'], {}, folder);
  expect(read('both.yaml')).toMatch(/^compose: \[.\/a.yml, .\/b.yml]$[^]*restart: always/m);
});

test('a folder without a Compose file gets the example, and so does one of its flags', async () => {
  await newSystem([], {}, folder);
  write('compose.yaml', stack);
  await newSystem(['a.yaml'], { example: true }, folder);
  await newSystem(['b'], { roles: true }, folder);
  await newSystem(['c'], { client: 'http' }, folder);
  expect(readdirSync(folder).join(' ')).toBe('a a.yaml b b.yaml c c.yaml compose.yaml my-kv my-kv.yaml');
  await expect(newSystem(['compose.yaml'], { example: true }, folder)).rejects.toThrow('reads no Compose file');
});
