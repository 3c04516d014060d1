import { expect, test, vi } from 'vitest';
import { testedDefinition } from '../tested-definition.ts';
import { loadText, register } from './testing/load-text.ts';

const both = ['image: kv', 'port: 80', 'command: kv', 'process: kv', 'data: [/kv]'];

test.each([
  [[], 'process', []],
  [[], 'docker', []],
  [['files: { /a: b }', 'processes: { agent: x }', 'memoryMegabytes: 64'], 'sim', ['processes', 'files']],
  [['files: { /a: b }', 'processes: { agent: x }', 'memoryMegabytes: 64'], 'docker', ['memoryMegabytes']],
  [
    ['files: { a: "{sync}" }', 'environment: { A: "{file:a}" }', 'settings: { sync: on, batch: 1 }'],
    'sim',
    ['settings.batch'],
  ],
  [['versions: { debian: kv }', 'settings: { version: 1 }'], 'docker', ['image']],
  [['start: first-alone'], 'sim', ['process']],
  [['claims: log', 'needs: majority', 'members: { remove: POST /leave }'], 'sim', ['members']],
])('with %j, a run on %s warns of %j', (lines, environment, expected) => {
  using write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const definition = loadText([...both, ...lines, register]);
  testedDefinition({ name: 'kv', source: '/nowhere/kv.yaml', definition }).plan({ environment }, 'register');
  expect(write.mock.calls).toEqual(expected.map((key) => [expect.stringContaining(`: "${key}" has no effect`)]));
});
