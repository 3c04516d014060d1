import { expect, test } from 'vitest';
import type { SystemDefinition } from '../definition.ts';
import { possibleImages } from './possible-images.ts';

test('the possible images include those that a hunt draws, and that of the upgrade', () => {
  const definition: SystemDefinition = {
    image: 'kv:{tag}-{base}',
    nodes: 3,
    upgrade: { tag: '3' },
    hunt: { settings: { tag: ['2'], base: ['b'] } },
    ready: async () => true,
    workloads: {},
  };
  const names = ['1-a', '2-a', '3-a', '1-b', '2-b', '3-b'].map((tag) => ({ name: `kv:${tag}` }));
  expect(possibleImages(definition, { tag: '1', base: 'a' }, null)).toEqual(expect.arrayContaining(names));
});
