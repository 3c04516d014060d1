import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { loadDefinition } from '#systems';
import { newExample } from './new-example.ts';

let folder: string;
beforeEach(() => {
  folder = testFolder('ballotproof-new-');
});

function write(path: string): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), 'mine');
}

const read = (path: string): string => readFileSync(join(folder, path), 'utf8');

test('without a Dockerfile, a new system runs as processes', async () => {
  expect(newExample('shop-kv', folder)).toBe(0);
  expect(readdirSync(folder, { recursive: true })).toEqual(['shop-kv', 'shop-kv.yaml', 'shop-kv/server.py']);
  const { definition } = await loadDefinition(join(folder, 'shop-kv.yaml'));
  expect([definition.process, definition.dockerfile]).toEqual([expect.any(Function), undefined]);
  expect(() => newExample('shop-kv', folder)).toThrow('shop-kv.yaml already exists');
});

test.each([
  ['Dockerfile', 'shop', '"dockerfile: ."'],
  ['shop/Dockerfile', 'shop-example', '"dockerfile: ./shop"'],
])('beside %s it also has an image, and its files are in %s', async (own, code, hint) => {
  write(own);
  newExample('shop', folder);
  const { definition } = await loadDefinition(join(folder, 'shop.yaml'));
  expect([definition.process, definition.dockerfile]).toEqual([expect.any(Function), join(folder, code)]);
  expect(readdirSync(join(folder, code))).toEqual(['Dockerfile', 'server.py']);
  expect(read('shop.yaml')).toContain(hint);
  expect(read('shop.yaml')).toContain(`python3 ${code}/server.py`);
  expect(read(own)).toBe('mine');
});

test('nothing is written through a link that leads nowhere', () => {
  symlinkSync('elsewhere.yaml', join(folder, 'shop.yaml'));
  expect(() => newExample('shop', folder)).toThrow('shop.yaml already exists');
  expect(readdirSync(folder)).toEqual(['shop.yaml']);
});

test('the first line leads editors to the schema, in the project if the package is installed there', () => {
  const schemaOf = (name: string): string => {
    newExample(name, folder);
    return resolve(folder, /^# yaml-language-server: \$schema=(.+)/.exec(read(`${name}.yaml`))?.[1] ?? '');
  };
  expect(schemaOf('one')).toBe(join(import.meta.dirname, '../../schemas/definition.json'));
  write('node_modules/ballotproof/schemas/definition.json');
  expect(schemaOf('other')).toBe(join(folder, 'node_modules/ballotproof/schemas/definition.json'));
});

test.each([
  ['http', 'shop.yaml', ['server.py']],
  ['program', 'shop.yaml', ['client.py', 'server.py']],
  ['module', 'shop.mjs', ['server.py']],
])('--client %s writes %s, which promises recovery', async (client, file, programs) => {
  newExample('shop', folder, client);
  expect(readdirSync(join(folder, 'shop'))).toEqual(programs);
  const { definition } = await loadDefinition(join(folder, file));
  expect(definition).toMatchObject({ promisesRecovery: true, workloads: { register: expect.any(Function) } });
  expect(definition.dockerfile).toBeUndefined();
  expect(read(file)).toContain('CHANGE: the command of a node');
  expect(read(file)).not.toContain('my-kv');
});

test('a module also gets an image beside a Dockerfile', async () => {
  write('Dockerfile');
  newExample('shop', folder, 'module');
  expect((await loadDefinition(join(folder, 'shop.mjs'))).definition.dockerfile).toBe(join(folder, 'shop'));
});

test('--roles writes a service with workers, and each program that it names', async () => {
  expect(() => newExample('shop', folder, 'module', true)).toThrow('--roles and --client module cannot be combined');
  newExample('shop', folder, 'http', true);
  const { definition } = await loadDefinition(join(folder, 'shop.yaml'));
  expect(Object.keys(definition.roles ?? {})).toEqual(['api', 'worker']);
  expect(
    read('shop.yaml')
      .match(/(?<=shop\/)\w+\.py/g)
      ?.toSorted(),
  ).toEqual(readdirSync(join(folder, 'shop')));
});

test('an invalid name is rejected', () => {
  expect(() => newExample('../elsewhere', folder)).toThrow('is not a valid system name');
});
