import { expect, test } from 'vitest';
import type { ComposeFile } from './compose-file.ts';
import { projectNodes, sideServices } from './project-nodes.ts';

const build = { context: '/repo' };

type Services = ComposeFile['services'];

function nodesOf(
  services: Services,
  disabled: Services = {},
  choice: Parameters<typeof projectNodes>[1] = {},
): readonly string[] {
  return projectNodes({ file: { name: 'shop', services }, disabled, path: 'c.yml' }, choice);
}

test('the nodes are the services that share an image, in natural order', () => {
  const services = { node10: { image: 'raft' }, node2: { image: 'raft' }, gateway: { image: 'nginx' } };
  expect(nodesOf(services)).toEqual(['node2', 'node10']);
});

test('services with the same Dockerfile are grouped, regardless of build arguments', () => {
  const services = {
    a: { build: { ...build, args: { ID: '1' } } },
    b: { build: { ...build, dockerfile: 'Dockerfile', args: { ID: '2' } } },
    web: { build: { ...build, dockerfile: 'web.Dockerfile' } },
  };
  expect(nodesOf(services)).toEqual(['a', 'b']);
});

test('one image may have several names', () => {
  expect(nodesOf({ a: { image: 'kv' }, b: { image: 'kv:latest' }, c: { image: 'kv:2' } })).toEqual(['a', 'b']);
  expect(nodesOf({ a: { build, image: 'a' }, b: { build, image: 'b' }, c: { image: 'c' } })).toEqual(['a', 'b']);
});

test('jobs that others wait for and services without a container are not nodes', () => {
  const a = { build, depends_on: { setup: { condition: 'service_completed_successfully' } } };
  expect(nodesOf({ a, b: { build }, setup: { build }, spare: { build, scale: 0 } })).toEqual(['a', 'b']);
});

const plain = { image: 'raft' };
const big = { image: 'raft', profiles: ['big'] };

test('there is no question if the cluster starts without a profile, or if the definition has chosen', () => {
  expect(nodesOf({ a: plain }, { tool: { image: 'tool', profiles: ['debug'] } })).toEqual(['a']);
  expect(nodesOf({ a: plain, b: plain, c: plain }, { d: big, e: big })).toEqual(['a', 'b', 'c']);
  expect(nodesOf({ a: plain }, { b: big, c: big }, { services: ['a'] })).toEqual(['a']);
  expect(nodesOf({ a: plain }, { b: big, c: big }, { profiles: [] })).toEqual(['a']);
  expect(nodesOf({ a: { ...plain, profiles: ['small'] } }, { b: big, c: big })).toEqual(['a']);
});

test.each<[Services, Services, (readonly string[])?]>([
  [{}, { b: big }],
  [{ a: plain }, { b: big }],
  [
    { web1: { build }, web2: { build } },
    { b: big, c: big, d: big },
  ],
  [{ a: plain }, { b: big }, ['a', 'b']],
])('the user is asked for the profile that the cluster needs: %j', (services, disabled, asked) => {
  expect(() => nodesOf(services, disabled, asked && { services: asked })).toThrow(
    /^c\.yml: b.* would not start without a profile\. Which profile do you mean\? Add "profiles: \[big\]"/,
  );
});

test('a service without a profile is a node of the cluster of a profile only if one names the other', () => {
  const joins = (peer: string): Services[string] => ({ ...big, command: `--join ${peer}:7000` });
  expect(nodesOf({ a: plain, b: joins('a'), c: joins('a') })).toEqual(['a', 'b', 'c']);
  expect(nodesOf({ a: plain, b: joins('c'), c: joins('b') })).toEqual(['b', 'c']);
  expect(() => nodesOf({ a: plain, b: big, c: big })).toThrow('a may not belong to the cluster of the profile');
});

test('explicitly named services become the nodes, in the given order', () => {
  const services = { a: { image: 'x' }, b: { image: 'y' }, c: { image: 'y' } };
  expect(nodesOf(services, {}, { services: ['b', 'a'] })).toEqual(['b', 'a']);
});

test.each([
  [{ a: { image: 'x' }, b: { image: 'y' } }, undefined, 'c.yml: no single image is used by the most services'],
  [{ node1: { image: 'x' } }, ['nod1'], 'c.yml: there is no service "nod1"; did you mean "node1"?'],
  [{ a: { network_mode: 'host' } }, ['a'], 'it does not have its own network ("network_mode: host")'],
  [{ a: { deploy: { replicas: 3 } } }, ['a'], 'it runs 3 times; write one service for each node'],
])('is rejected with a one-line error: %j', (services, asked, message) => {
  expect(() => nodesOf(services, {}, asked && { services: asked })).toThrow(message);
});

test('a service that is neither a node nor a job is a side service', () => {
  const web = { depends_on: { migrate: { condition: 'service_completed_successfully' } } };
  const file = { name: 'shop', services: { web, migrate: {}, seed: {}, db: {} } };
  expect(sideServices({ file, disabled: {}, path: 'c.yml' }, ['web'], { jobs: ['seed'] })).toEqual(['db']);
});
