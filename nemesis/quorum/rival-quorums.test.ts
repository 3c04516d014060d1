import { expect, test } from 'vitest';
import { disjointPhase1Quorums, nodeNames, type QuorumSystem, quorumFamily } from '#quorums';
import { NamedQuorums } from './named-quorums.ts';
import { rivalQuorums } from './rival-quorums.ts';
import { rivalStages } from './rival-stages.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
const named = (system: QuorumSystem): NamedQuorums => new NamedQuorums(nodeNames(system), quorumFamily(system));
const weighted = (weights: readonly number[], phase1: number): QuorumSystem => ({
  kind: 'weighted',
  nodes,
  weights,
  phase1,
  classic: 5,
  fast: null,
});

test.each([1, 4, 6, 7])('rivals for the threshold %i exist exactly if the calculation finds some', (phase1) => {
  const system = weighted([2, 3, 2, 3, 2], phase1);
  const sides = rivalQuorums(named(system)) ?? [];
  expect(sides.filter((side) => named(system).hold('leader-change', side))).toHaveLength(
    disjointPhase1Quorums(system) === null ? 0 : 2,
  );
  expect(new Set(sides.flat()).size).toBe(sides.flat().length);
});

test('nodes that keep no data get rivals without a restart, if these do not need the leader', () => {
  const kindsOf = (weights: readonly number[], losesData: boolean): readonly string[] | undefined =>
    rivalStages(named(weighted(weights, 2)), { leader: 'n3', order: nodes, losesData })?.flatMap(({ faults }) =>
      faults.map(({ kind }) => kind),
    );
  expect(new Set(kindsOf([1, 1, 1, 1, 1], true))).toEqual(new Set(['partition']));
  expect(kindsOf([1, 1, 2, 1, 0], true)).toBeUndefined();
  expect(kindsOf([1, 1, 2, 1, 0], false)).toContain('kill');
});
