import { expect, test } from 'vitest';
import { planTests } from '#harness/run';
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

test('a default version is unpacked in the simulator, and refused where another would run', () => {
  const opened = (keys: Partial<SystemDefinition>, options: object): unknown => {
    const system = testedDefinition({
      name: 'kv',
      source: 'kv',
      definition: { ...kv, settings: { version: '1.2' }, ...keys },
    });
    const [planned] = planTests(system, { preset: 'register', ...options });
    return planned?.system.process?.version;
  };
  expect(opened({}, { environment: 'sim' })).toEqual({ version: '1.2', ...versions });
  expect(() => opened({}, { environment: 'process' })).toThrow('the default version 1.2 does not work on processes');
  expect(opened({}, { environment: 'process', set: ['version='] })).toBeUndefined();
  expect(() => opened({ compose: 'c.yml' }, { environment: 'docker' })).toThrow('defined elsewhere');
});

test('a version that only names the image is refused for processes', () => {
  const definition = { ...withoutImage, image: 'kv:{version}', settings: { version: '1' }, process: () => 'exec kv' };
  const system = testedDefinition({ name: 'kv', source: 'kv', definition });
  const request = { preset: 'register', environment: 'sim', set: ['version=2'] };
  expect(() => planTests(system, request)).toThrow('only selects the image');
});

test.each([
  [{ versions }, 'needs a default'],
  [{ versions, settings: { version: 'latest' } }, 'takes a number'],
  [{ versions: { conda: ['other::kv'] }, image: 'kv' }, 'takes names of packages'],
  [{ versions: { conda: [] }, image: 'kv' }, '"versions.conda" is empty'],
] satisfies [Partial<SystemDefinition>, string][])('a definition with %j is refused', (keys, message) => {
  expect(() => checkedDefinition({ ...withoutImage, ...keys }, 'kv', '/')).toThrow(message);
});
