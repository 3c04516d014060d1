import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { equalNodes } from '#nemesis';
import { checkHomes } from './check-homes.ts';

const plan = { ...equalNodes(['n1', 'n2', 'n3']), concurrency: 3, workload: 'register' };

/** 300 reads of six keys, each through a node of its own choice. */
function reads(nodeOf: (place: number, key: number) => string): readonly Op[] {
  return Array.from({ length: 300 }, (_, place) => {
    const key = place % 6;
    const node = nodeOf(place, key);
    return {
      index: place,
      process: place % 3,
      type: 'invoke',
      f: 'read',
      key: `r${key}`,
      value: null,
      timeNs: 0,
      node,
    };
  });
}

test('clients must use all nodes, and keys must be accessed through more than one', () => {
  expect(
    checkHomes(
      reads((place) => `n${(Math.floor(place / 6) % 3) + 1}`),
      plan,
    ),
  ).toEqual([]);
  expect(
    checkHomes(
      reads((place) => `n${(place % 2) + 1}`),
      plan,
    ),
  ).toEqual(['clients should have used 3 nodes, but used only n1, n2']);
  expect(
    checkHomes(
      reads((_, key) => `n${(key % 3) + 1}`),
      plan,
    ),
  ).toEqual(['each of 6 keys was used through one node only']);
});
