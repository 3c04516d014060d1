import { describe, expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { minimalSets, type QuorumFamily, type QuorumSystem, quorumFamily } from '#quorums';
import { namedQuorums } from '../testing/cardinality-quorums.ts';
import { NamedQuorums } from './named-quorums.ts';
import type { QuorumPath } from './quorum-variant.ts';

const systems: readonly QuorumSystem[] = [
  { kind: 'cardinality', nodes: 10, phase1: 8, classic: 3, fast: 7 },
  { kind: 'grid', rows: 2, columns: 3, fastColumns: 2 },
  { kind: 'weighted', nodes: ['n1', 'n2', 'n3'], weights: [2, 1, 1], phase1: 3, classic: 2, fast: 3 },
  // n4 and n5 are in no minimal quorum
  {
    kind: 'weighted',
    nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
    weights: [4, 4, 4, 1, 1],
    phase1: 8,
    classic: 8,
    fast: 12,
  },
  // n5 is in no phase-1 quorum
  {
    kind: 'explicit',
    nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
    phase1: [
      ['n1', 'n2', 'n3'],
      ['n2', 'n4'],
      ['n1', 'n3', 'n4'],
    ],
    classic: [
      ['n1', 'n2', 'n4'],
      ['n3', 'n4', 'n5'],
      ['n2', 'n3'],
    ],
    fast: [
      ['n1', 'n2', 'n4'],
      ['n2', 'n3', 'n4', 'n5'],
    ],
  },
];

describe.each(systems.map((system) => [system.kind, system] as const))('of a %s system', (_, system) => {
  const family = quorumFamily(system);
  const nodes = Array.from({ length: family.nodes }, (_, place) => `n${place + 1}`);
  const quorums = new NamedQuorums(nodes, family);

  test.each([
    ['fast', (set: number) => family.isFast(set)],
    ['classic', (set: number) => family.isClassic(set)],
    ['leader-change', (set: number) => family.isPhase1(set)],
  ] as const)('a smallest %s quorum containing a node is found if and only if one exists', (path, isQuorum) => {
    const all = namedMinimalSets(family, isQuorum, nodes);
    for (const member of nodes) {
      const wanted = all.filter((quorum) => quorum.includes(member));
      const found = [1, 2, 3].map((seed) =>
        quorums.smallestWith(path satisfies QuorumPath, member, seededRng(seed).shuffled(nodes)),
      );
      if (wanted.length === 0) expect(found).toEqual([null, null, null]);
      else for (const quorum of found) expect(wanted).toContainEqual(quorum);
    }
  });
});

test.each([
  [7, true], // 2(N - F) + 1
  [6, false],
])('collision recovery with %s of 10 nodes: %s', (size, isOpen) => {
  const quorums = namedQuorums([10, 8, 3, 7]);
  expect(quorums.hold('collision-recovery', quorums.nodes.slice(0, size))).toBe(isOpen);
});

test('without fast rounds there is no collision recovery', () => {
  expect(namedQuorums([3, 2, 2, null]).has('collision-recovery')).toBe(false);
});

test('a minimal quorum containing a node leaves out the preferred nodes', () => {
  const [system] = systems;
  if (system === undefined) return expect.fail('there is a first system');
  const nodes = Array.from({ length: 10 }, (_, place) => `n${place + 1}`);
  const quorums = new NamedQuorums(nodes, quorumFamily(system));
  expect(quorums.smallestWith('classic', 'n3', nodes)).toEqual(['n3', 'n9', 'n10']);
});

function namedMinimalSets(
  family: QuorumFamily,
  isQuorum: (set: number) => boolean,
  nodes: readonly string[],
): readonly (readonly string[])[] {
  const sets = minimalSets(family.nodes, isQuorum, 100_000) ?? expect.fail('too many quorums');
  return sets.map((set) => nodes.filter((_, bit) => ((set >> bit) & 1) === 1));
}
