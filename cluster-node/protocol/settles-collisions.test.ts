import { expect, test } from 'vitest';
import { cardinalityFamily, fullNodeSet, quorumFamily } from '#quorums';
import { settlesCollisions } from './settles-collisions.ts';

test.each([
  [10, 7],
  [10, 8],
  [5, 4],
  [3, 2],
  [3, 3],
])('with sizes, N=%i and F=%i, 2(N−F)+1 nodes settle every collision, and no fewer', (nodes, fast) => {
  const family = cardinalityFamily({ nodes, phase1: nodes, classic: 1, fast });
  const least = 2 * (nodes - fast) + 1;
  expect(settlesCollisions(fullNodeSet(least), family)).toBe(true);
  expect(settlesCollisions(fullNodeSet(least - 1), family)).toBe(false);
});

test('with weights, it matters which nodes report, not how many', () => {
  const nodes = ['n1', 'n2', 'n3', 'n4'];
  const family = quorumFamily({ kind: 'weighted', nodes, weights: [3, 1, 1, 1], phase1: 4, classic: 3, fast: 4 });
  expect([0b0001, 0b1110].map((set) => settlesCollisions(set, family))).toEqual([true, false]);
});
