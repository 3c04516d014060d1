import { expect, test } from 'vitest';
import { examineQuorums, parseQuorumSystem } from '#quorums';
import { sizes } from './testing/sizes.ts';
import { unsafeNeighbours } from './unsafe-neighbours.ts';

test.each([
  ['5/4/2', ['5/3/2', '5/4/1']],
  ['5/4/3', ['5/2/3', '5/4/1']],
  ['5/5/1', ['5/4/1']],
  ['5/5/5', ['5/2/3']],
  ['5/4/2/4', ['5/3/2/4', '5/4/1/4', '5/4/2/3']],
  ['1/1/1', []],
])('the unsafe neighbours of %s are %j', (candidate, neighbours) => {
  expect(unsafeNeighbours(sizes(candidate)).map(({ system }) => system)).toEqual(neighbours.map(sizes));
});

test.each([
  [{ system: 'weighted', weights: { a: 2, b: 1, c: 1 }, phase1: 3, classic: 2 }, 'weighted'],
  [{ system: 'grid', rows: 2, columns: 3, fastColumns: null }, 'explicit'],
  [
    {
      system: 'zones',
      zones: { a: ['n1', 'n2'], b: ['n3', 'n4'], c: ['n5', 'n6'] },
      phase1: { zones: 2, members: 'all' },
      classic: { zones: 2, members: 1 },
    },
    'zones',
  ],
])('the file %j has an unsafe neighbour for each phase', (file, kind) => {
  const found = unsafeNeighbours(parseQuorumSystem(file));
  expect(found.map(({ system, phase }) => [phase, system.kind, examineQuorums(system).safety])).toEqual([
    ['phase1', kind, 'unsafe'],
    ['classic', kind, 'unsafe'],
  ]);
});
