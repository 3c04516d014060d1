import { describe, expect, test } from 'vitest';
import { type NodeSet, nodeNames, type QuorumSystem, quorumFamily } from '#quorums';
import { QuorumMasks } from './quorum-masks.ts';

const five = ['a', 'b', 'c', 'd', 'e'];
const zones = [
  { name: 'eu', nodes: ['a', 'b', 'c'] },
  { name: 'us', nodes: ['d'] },
  { name: 'asia', nodes: ['e', 'f'] },
];
const inAll = { zones: 3, members: [1, 1, 1] };

const systems: readonly QuorumSystem[] = [
  { kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: 4 },
  { kind: 'cardinality', nodes: 4, phase1: 4, classic: 1, fast: null },
  { kind: 'weighted', nodes: five, weights: [3, 0, 2, 1, 1], phase1: 5, classic: 3, fast: 6 },
  { kind: 'weighted', nodes: ['a'], weights: [2], phase1: 1, classic: 1, fast: null },
  { kind: 'grid', rows: 2, columns: 3, fastColumns: 2 },
  { kind: 'weighted', nodes: five, weights: [7, 5, 4, 3, 1], phase1: 11, classic: 10, fast: 10 },
  { kind: 'grid', rows: 2, columns: 3, fastColumns: 1 },
  { kind: 'grid', rows: 2, columns: 4, fastColumns: 3 },
  {
    kind: 'explicit',
    nodes: five,
    phase1: [five],
    classic: [five],
    fast: [
      ['a', 'b'],
      ['b', 'c', 'd'],
      ['a', 'd'],
    ],
  },
  { kind: 'zones', zones, phase1: inAll, classic: inAll, fast: { zones: 1, members: [2, 1, 2] } },
  { kind: 'zones', zones, phase1: inAll, classic: inAll, fast: { zones: 2, members: [2, 1, 1] } },
  { kind: 'grid', rows: 3, columns: 2, fastColumns: null },
  {
    kind: 'explicit',
    nodes: five,
    phase1: [five],
    classic: [['e', 'a'], ['b'], ['a', 'b']],
    fast: [['c', 'd', 'b']],
  },
  { kind: 'explicit', nodes: five, phase1: [five], classic: [five], fast: null },
  {
    kind: 'zones',
    zones,
    phase1: inAll,
    classic: { zones: 2, members: [2, 1, 1] },
    fast: { zones: 3, members: [3, 1, 2] },
  },
  { kind: 'zones', zones, phase1: inAll, classic: { zones: 1, members: [1, 1, 2] }, fast: null },
];

describe.each(systems)('%j', (system) => {
  const family = quorumFamily(system);
  const masks = new QuorumMasks(system);
  const sets = Array.from({ length: 2 ** nodeNames(system).length }, (_, set): NodeSet => set);

  test('the oracles have the quorums of the family that the nodes use', () => {
    expect(sets.filter((set) => masks.isHeldBy('phase1', set))).toEqual(sets.filter((set) => family.isPhase1(set)));
    expect(sets.filter((set) => masks.isHeldBy('classic', set))).toEqual(sets.filter((set) => family.isClassic(set)));
    expect(sets.filter((set) => masks.isHeldBy('fast', set))).toEqual(sets.filter((set) => family.isFast(set)));
  });

  test('fast quorums meet in a set if each pair of them does', () => {
    const fast = sets.filter((set) => family.isFast(set));
    expect(sets.filter((set) => masks.doFastQuorumsMeetIn(set))).toEqual(
      sets.filter((set) => fast.every((one) => fast.every((other) => (one & other & set) !== 0))),
    );
  });
});

test('31 nodes have too many quorums to list, and need no list', () => {
  const masks = new QuorumMasks({ kind: 'cardinality', nodes: 31, phase1: 16, classic: 16, fast: 27 });
  const last = (count: number): NodeSet => 2 ** 31 - 2 ** (31 - count);
  expect([15, 16].map((count) => masks.isHeldBy('classic', last(count)))).toEqual([false, true]);
  expect([8, 9].map((count) => masks.doFastQuorumsMeetIn(last(count)))).toEqual([false, true]);
});
