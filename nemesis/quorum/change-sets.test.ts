import { expect, test } from 'vitest';
import { nodeNames, type QuorumSystem } from '#quorums';
import { quorumsOn, rivalSide } from './change-sets.ts';
import type { NamedQuorums } from './named-quorums.ts';

function named(text: string): NamedQuorums {
  const [nodes = 0, phase1 = 0, classic = 0] = text.split('/').map(Number);
  const quorums: QuorumSystem = { kind: 'cardinality', nodes, phase1, classic, fast: null };
  return quorumsOn(nodeNames(quorums), quorums);
}

test.each([
  ['3/2/2', '4/3/3', undefined],
  ['3/2/2', '5/3/3', 'n1,n4,n5'],
  ['5/3/3', '3/2/2', 'n1,n2'],
  ['3/2/3', '5/3/4', 'n1,n4,n5'], // only the elections need not meet
  ['13/7/7', '15/8/8', 'n8,n9,n10,n11,n12,n13,n14,n15'],
])('from %s to %s, the rivals of the old nodes are %s', (old, next, side) => {
  expect(rivalSide({ old: named(old), next: named(next) })?.join()).toBe(side);
});
