import { expect, it } from 'vitest';
import { defaultProtocolOptions, paxosRules, rulesWith } from '#cluster-node';
import { type ExploreScope, messagesThatChoose } from './explore-scope.ts';
import { nodeSymmetries } from './node-symmetry.ts';
import { roundOrders } from './round-orders.ts';

const scope: ExploreScope = {
  system: { kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: 4 },
  rules: paxosRules,
  rounds: [
    { node: 0, kind: 'fast' },
    { node: 1, kind: 'classic' },
    { node: 0, kind: 'classic' },
  ],
  numbers: null,
  homes: [0, 2],
  crashes: 1,
  instances: 1,
  reduces: true,
  delivered: new Set(messagesThatChoose),
};

it('rounds are tried in every order that keeps the rounds of one owner in order', () => {
  expect(roundOrders(scope)).toEqual([
    [1, 2, 3],
    [1, 3, 2],
    [2, 1, 3],
  ]);
});

it('nodes without a round and without a client are interchangeable', () => {
  expect(nodeSymmetries(scope)).toEqual([
    [0, 1, 2, 3, 4],
    [0, 1, 2, 4, 3],
  ]);
});

it('nodes with different weights are not interchangeable', () => {
  const weighted: ExploreScope['system'] = {
    kind: 'weighted',
    nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
    weights: [1, 1, 1, 2, 1],
    phase1: 4,
    classic: 3,
    fast: 5,
  };
  expect(nodeSymmetries({ ...scope, system: weighted })).toEqual([[0, 1, 2, 3, 4]]);
});

it('where acceptors recover collisions, a node that ANY names is interchangeable only with another named one', () => {
  const rules = rulesWith(paxosRules, { ...defaultProtocolOptions, recovery: 'uncoordinated' });
  expect(nodeSymmetries({ ...scope, rules, homes: [0, 1] })).toEqual([
    [0, 1, 2, 3, 4],
    [0, 1, 3, 2, 4],
  ]);
});

it('no nodes are interchangeable if states are not merged', () => {
  expect(nodeSymmetries({ ...scope, reduces: false })).toHaveLength(1);
});
