import { expect, test } from 'vitest';
import { projectNodes } from './project-nodes.ts';

const build = { context: '/repo' };

test('the nodes are the services that share an image, in natural order', () => {
  const services = { node10: { image: 'raft' }, node2: { image: 'raft' }, gateway: { image: 'nginx' } };
  expect(projectNodes({ services }, undefined, 'c.yml')).toEqual(['node2', 'node10']);
});

test('services with the same Dockerfile are grouped, regardless of build arguments', () => {
  const services = {
    a: { build: { ...build, args: { ID: '1' } } },
    b: { build: { ...build, dockerfile: 'Dockerfile', args: { ID: '2' } } },
    web: { build: { ...build, dockerfile: 'web.Dockerfile' } },
  };
  expect(projectNodes({ services }, undefined, 'c.yml')).toEqual(['a', 'b']);
});

test('services with a profile do not start, so they are not nodes', () => {
  const services = { a: { image: 'raft' }, b: { image: 'tool', profiles: ['debug'] } };
  expect(projectNodes({ services }, undefined, 'c.yml')).toEqual(['a']);
});

test('explicitly named services become the nodes, in the given order', () => {
  const services = { a: { image: 'x' }, b: { image: 'y' }, c: { image: 'y' } };
  expect(projectNodes({ services }, ['b', 'a'], 'c.yml')).toEqual(['b', 'a']);
});

test.each([
  [{ a: { image: 'x' }, b: { image: 'y' } }, undefined, 'c.yml: no single image is used by the most services'],
  [{ node1: { image: 'x' } }, ['nod1'], 'c.yml: there is no service "nod1"; did you mean "node1"?'],
  [{ a: { network_mode: 'host' } }, ['a'], 'it does not have its own network ("network_mode: host")'],
  [{ a: { deploy: { replicas: 3 } } }, ['a'], 'it runs 3 times; write one service for each node'],
])('is rejected with a one-line error: %j', (services, asked, message) => {
  expect(() => projectNodes({ services }, asked, 'c.yml')).toThrow(message);
});
