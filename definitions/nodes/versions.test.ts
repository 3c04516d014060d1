import { expect, test } from 'vitest';
import { planTests } from '#harness/runner';
import { defineSystem, type SystemDefinition } from '../definition.ts';
import { checkedDefinition } from '../schema/checked-definition.ts';
import { testedDefinition } from '../tested-definition.ts';
import { imageSource } from './versions.ts';

const versions = { conda: ['kv'], debian: ['kv-server'] };
const withoutImage = { nodes: 1, ready: async () => true, workloads: { register: () => ({ perform: async () => 1 }) } };
const kv = defineSystem({ ...withoutImage, packages: ['kv-server'], versions, process: () => 'exec kv' });

test('the image follows from --image, then the version, then the default', () => {
  expect(imageSource(kv, { version: '1.2' }, 'kv:3')).toEqual({ name: 'kv:3' });
  expect(imageSource(kv, { version: '1.2' }, null)).toEqual({ version: '1.2', ...versions });
  expect(imageSource(kv, { version: '' }, null)).toEqual({ packages: ['kv-server'] });
});

test('the name of an image may contain settings', () => {
  expect(imageSource({ ...withoutImage, image: 'kv:{tag}' }, { tag: '7' }, null)).toEqual({ name: 'kv:7' });
});

test.each([
  [{ set: ['version=1.2; reboot'] }, 'takes a number such as 12.3'],
  [{ set: ['version=1.2'], image: 'kv:3' }, 'cannot be combined'],
  [{ set: ['version=1.2'], environment: 'process' }, 'use --environment docker'],
])('a run with %j is refused', (options, message) => {
  const system = testedDefinition({ name: 'kv', source: 'kv', definition: kv });
  expect(() => planTests(system, { preset: 'register', environment: 'docker', ...options })).toThrow(message);
});

test.each([
  [{ versions }, 'needs a default'],
  [{ versions, settings: { version: 'latest' } }, 'takes a number'],
  [{ versions: { conda: ['other::kv'] }, image: 'kv' }, 'takes names of packages'],
  [{ versions: { conda: [] }, image: 'kv' }, '"versions.conda" is empty'],
] satisfies [Partial<SystemDefinition>, string][])('a definition with %j is refused', (keys, message) => {
  expect(() => checkedDefinition({ ...withoutImage, ...keys }, 'kv', '/')).toThrow(message);
});
