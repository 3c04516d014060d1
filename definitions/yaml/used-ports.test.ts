import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { SystemDefinition } from '../definition.ts';
import { loadYamlDefinition } from './load-yaml-definition.ts';
import { storeServer } from './testing/store-server.ts';

/** Its client program returns its argument. */
function load(node: string, client: string): SystemDefinition {
  const folder = testFolder('ballotproof-ports-');
  writeFileSync(join(folder, 'client.sh'), `read line; echo '{"type":"ok","value":"'$1'"}'`);
  writeFileSync(join(folder, 'kv.yaml'), `${node}\nports: { kv: 7000 }\nclient: sh client.sh ${client}`);
  return loadYamlDefinition(join(folder, 'kv.yaml'));
}

const n1 = { name: 'n1', index: 0, all: ['n1'], address: '127.0.0.1' };

test.each([
  ['{port:kv}', true],
  ['{nodes:kv:{host}:{port}}', true],
  ['{port:kv} {port}', false],
  ['{port:kv} {peers}', false],
])('with %s, a node that listens only on its named port is ready: %s', async (words, isReady) => {
  await using server = await storeServer(() => null);
  const closed = await storeServer(() => null);
  await closed[Symbol.asyncDispose]();
  const at = { ...n1, port: closed.port, namedPorts: { kv: server.port } };
  const { ready } = load(`process: run ${words}`, '{address:kv}');
  expect(await ready(at, {}).catch(() => false)).toBe(isReady);
});

test.each([
  ['run {port:kv}', '{address:kv}', { byClients: ['kv'], byNodes: ['kv'] }],
  ['run {port}', '{address}:{port}', { byClients: [''], byNodes: [''] }],
  ['run {port:kv}\nready: GET /up', '{address:kv}', { byClients: ['', 'kv'], byNodes: ['kv'] }],
])('a failed start counts only the ports that are used: %j', (command, client, used) => {
  expect(load(`process: ${command}`, client).usedPorts?.(undefined)).toEqual(used);
});

test('a placeholder that is like no other gets no guess', () => {
  expect(() => load('process: run {port} {dir}', '{address}:{port}')).toThrow('{dir}; the known ones are node, ');
});

test('an image needs no client port that no text uses', () => {
  expect(() => load('image: a\ncommand: run {port:kv}', '{address:kv}')).not.toThrow();
  expect(() => load('image: a\ncommand: run {port}', '{address:kv}')).toThrow('"port" is missing');
});

test('a client gets the address that its node is told', async () => {
  const at = { ...n1, port: 1, namedPorts: { kv: 2 }, advertisedPorts: { kv: 3 } };
  const session = await load('process: run {address:kv}', '{address:kv}').workloads['register']?.(at, {});
  expect(await session?.perform('read', null, 'r0', { id: 1 })).toBe('127.0.0.1:3');
});

test.each([
  ['{address:kv}', 'container', /\{address:kv\} differs .* --environment sim/],
  ['{address:kv}', 'process', /^$/],
  ['{address}:{port:kv}', 'container', /^$/],
  ['{address}:{port:kv}', 'process', /\{address\}:\{port:kv\} differs .* write \{address:kv\} for both/],
  ['{address}:{port}', 'simulation', /^$/],
  ['{nodes}', 'process', /the list of nodes differs/],
])('%s for a node and its client, in a %s', (text, place, expected) => {
  const definition = load(`image: a\nport: 80\ncommand: run ${text}\nprocess: run ${text}`, text);
  using write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  definition.warnOfIgnoredKeys?.({ runsImage: place === 'container', isVirtual: place === 'simulation' });
  expect(write.mock.calls.join('').replaceAll(/\s+/g, ' ')).toMatch(expected);
});
