import { expect, test } from 'vitest';
import type { Fault, Grudge } from '#interfaces';
import { cardinalityFamily } from '#quorums';
import { cutClients, deafen, isolate } from '../grudge.ts';
import { connectedQuorum, neededNodes } from './connected-quorum.ts';

const nodes = ['n1', 'n2', 'n3'];
const majorities = cardinalityFamily({ nodes: 3, phase1: 2, classic: 2, fast: null });
const cut = (grudge: Grudge): Fault => ({ kind: 'partition', variant: 'any', grudge });

test.each<[string, readonly Fault[], readonly string[] | null]>([
  ['no fault', [], nodes],
  ['an isolated node', [cut(isolate(nodes, ['n1']))], ['n2', 'n3']],
  ['a paused node', [{ kind: 'pause', nodes: ['n2'] }], ['n1', 'n3']],
  ['one isolated and one killed', [cut(isolate(nodes, ['n1'])), { kind: 'kill', nodes: ['n2'] }], null],
  ['a deaf node, which can still depose leaders', [cut(deafen(nodes, ['n1']))], null],
  ['a bridge', [cut({ n1: ['n3'], n3: ['n1'] })], null],
  ['a bridge whose end is killed', [cut({ n1: ['n3'], n3: ['n1'] }), { kind: 'kill', nodes: ['n3'] }], ['n1', 'n2']],
  ['clients that cannot reach a node', [cut(cutClients(['n1']))], null],
  ['an action', [{ kind: 'action', name: 'compact', nodes: ['n1'] }], null],
  ['a change of members', [{ kind: 'remove-member', variant: 'dead', nodes: ['n1'] }], null],
])('the nodes that must take writes with %s', (_, faults, quorum) => {
  expect(connectedQuorum({ nodes, faults }, majorities)).toEqual(quorum);
});

test('a node that has exited is no part of the quorum, and a system that needs all nodes has none', () => {
  const state = { nodes, faults: [], down: ['n3'] };
  expect(connectedQuorum(state, majorities)).toEqual(['n1', 'n2']);
  expect(connectedQuorum(state, cardinalityFamily({ nodes: 3, phase1: 3, classic: 1, fast: null }))).toBeNull();
});

test('a write needs a node only if the others are too few', () => {
  expect(neededNodes({ nodes, faults: [] }, majorities)).toEqual([]);
  expect(neededNodes({ nodes, faults: [{ kind: 'kill', nodes: ['n1'] }] }, majorities)).toEqual(['n2', 'n3']);
});
