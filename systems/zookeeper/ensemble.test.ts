import { expect, test } from 'vitest';
import { type Ensemble, ensemble } from './ensemble.ts';

const seenBy = (node: string, all: readonly string[], quorums?: object): Ensemble =>
  ensemble({ index: all.indexOf(node), all }, quorums ? { quorums: JSON.stringify(quorums) } : {}, (name) => name);

test('a majority gives the same lines as no quorums, whatever the nodes are called', () => {
  const expected = { id: 2, lines: ['server.1=zk1', 'server.2=zk2', 'server.3=zk3'] };
  const all = ['zk1', 'zk2', 'zk3'];
  expect(seenBy('zk2', all)).toEqual(expected);
  expect(seenBy('zk2', all, { system: 'cardinality', nodes: 3, phase1: 2, classic: 2 })).toEqual(expected);
});

test('ids and weights follow the names, and not the order of the nodes', () => {
  const quorums = { system: 'weighted', weights: { n2: 1, n7: 2 }, phase1: 2, classic: 2 };
  expect(seenBy('n7', ['n7', 'n2'], quorums)).toEqual({
    id: 7,
    lines: ['server.2=n2', 'server.7=n7', 'group.1=2:7', 'weight.2=1', 'weight.7=2'],
  });
});

test('all servers know an observer, and only the observer has its type', () => {
  const quorums = {
    system: 'groups',
    weights: { n1: 1, n2: 1, n3: 0 },
    groups: { 1: ['n1', 'n2'] },
    observers: ['n3'],
  };
  const servers = ['server.1=n1', 'server.2=n2', 'server.3=n3:observer'];
  expect(seenBy('n1', ['n1', 'n2', 'n3'], quorums).lines).toEqual(servers);
  expect(seenBy('n3', ['n1', 'n2', 'n3'], quorums).lines).toEqual(['peerType=observer', ...servers]);
});
