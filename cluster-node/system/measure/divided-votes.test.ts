import { expect, test } from 'vitest';
import { crashTolerance, fullNodeSet, nodeNames, parseQuorumSystem, type QuorumSystem } from '#quorums';
import { dividedVotes } from './divided-votes.ts';

const ten: QuorumSystem = { kind: 'cardinality', nodes: 10, phase1: 10, classic: 1, fast: 6 };

test('each half of the live nodes receives from one home node, and neither home is the leader', () => {
  // Two of ten nodes are down. Four live nodes and these two form a fast quorum.
  expect(dividedVotes(ten, 0b11_1111_1100, 'n3')).toEqual({
    homes: ['n4', 'n7'],
    partition: {
      kind: 'partition',
      variant: 'divided-votes',
      grudge: {
        n7: ['n4'],
        n8: ['n4'],
        n9: ['n4'],
        n10: ['n4'],
        n3: ['n7'],
        n4: ['n7'],
        n5: ['n7'],
        n6: ['n7'],
      },
    },
  });
});

test('every collision can be recovered while enough nodes are up', () => {
  expect(dividedVotes(ten, 0b11_1111_1110, 'n3')).toBeNull();
});

test.each([
  { system: 'grid', rows: 2, columns: 3 },
  {
    system: 'zones',
    zones: { a: ['a1', 'a2', 'a3'], b: ['b1', 'b2', 'b3'], c: ['c1', 'c2', 'c3'] },
    phase1: { zones: 2, members: 'all' },
    classic: { zones: 2, members: 1 },
    fast: { zones: 3, members: 'majority' },
  },
])('votes can be split as soon as one more node is down than recovery tolerates: %j', (json) => {
  const system = parseQuorumSystem(json);
  const blockedBy = crashTolerance(system).collisionRecovery?.blockedBy ?? 0;
  const names = nodeNames(system);
  expect(dividedVotes(system, fullNodeSet(names.length) & ~blockedBy, names[0] ?? '')).not.toBeNull();
});
