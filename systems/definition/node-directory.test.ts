import { expect, test } from 'vitest';
import { NodeDirectory } from './node-directory.ts';

const directory = new NodeDirectory();
const all = ['a', 'b'];
directory.add({ name: 'a', index: 0, address: '198.18.0.2', aliases: ['Shop-A', 'kv'], published: { 8081: 80 }, all });
directory.add({ name: 'b', index: 1, address: '198.18.0.3', aliases: ['198.19.0.3', 'kv'], all });

test.each([
  ['a', 81, 'a 81'],
  ['shop-a.', 80, 'a 80'],
  ['198.19.0.3', 80, 'b 80'],
  ['localhost', 8081, 'a 80'],
  ['localhost', 80, null],
  ['kv', 80, null],
])('the container at %s:%i is %s', (host, port, expected) => {
  const found = directory.find(host, port);
  expect(found && `${found.node.name} ${found.port}`).toBe(expected);
});
