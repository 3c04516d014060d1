import { describe, expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { delayTable, geographyOf } from './delay-table.ts';

const ms = [
  [0, 1, 2],
  [3, 0, 4],
  [5, 6, 0],
];
const nodes = ['n1', 'n2', 'n3'];

test('a table is read in node order, and omitted fields get defaults', () => {
  const table = delayTable({ nodes, ms, leader: 'n2', clients: ['n3', 'n2'] });
  expect(geographyOf(['n3', 'n2'], table)).toEqual({
    delaysMs: [
      [0, 6],
      [4, 0],
    ],
    leader: 1,
    homes: [0, 1],
  });
  expect(geographyOf(nodes, delayTable({ nodes, ms }))).toMatchObject({ leader: 0, homes: [0, 1, 2] });
});

describe('is rejected with a one-line error:', () => {
  test.each([
    ['a number', 7, 'the table is not an object'],
    ['an unknown key', { nodes, ms, lead: 'n1' }, 'the key "lead" is unknown'],
    ['no nodes', { ms }, '"nodes" must be a list of names'],
    ['a node twice', { nodes: ['n1', 'n1', 'n3'], ms }, '"nodes" names a node twice'],
    ['a row too few', { nodes, ms: ms.slice(1) }, '"ms" must have 3 rows of 3 delays'],
    ['a negative delay', { nodes, ms: [[0, -1, 0], ...ms.slice(1)] }, '"ms" must have 3 rows of 3 delays'],
    ['an endless delay', { nodes, ms: [[0, Infinity, 2], ...ms.slice(1)] }, '"ms" must have 3 rows of 3 delays'],
    [
      'a delay from a node to itself',
      { nodes, ms: [[1, 1, 2], ...ms.slice(1)] },
      '"ms" has a delay of 1 from n1 to itself',
    ],
    ['an unknown leader', { nodes, ms, leader: 'n4' }, '"leader" must be one of the nodes'],
    ['unknown clients', { nodes, ms, clients: ['n4'] }, '"clients" must be a list of nodes'],
  ])('%s', (_what, value, message) => {
    expect(() => delayTable(value)).toThrow(UsageError);
    expect(() => delayTable(value)).toThrow(message);
  });

  test('a node without delays, or a leader that is not one of the nodes', () => {
    expect(() => geographyOf(['n4'], delayTable({ nodes, ms }))).toThrow('--latency has no delays for n4');
    expect(() => geographyOf(['n1'], delayTable({ nodes, ms, leader: 'n2' }))).toThrow('names n2 as leader or client');
  });
});

test('delays between zones become delays between their nodes', () => {
  const zones = [
    { name: 'eu', nodes: ['n1', 'n2'] },
    { name: 'us', nodes: ['n3'] },
  ];
  const table = {
    zones: ['us', 'eu'],
    ms: [
      [2, 41],
      [40, 1],
    ],
  };
  expect(delayTable(table, zones).ms.join(' ')).toBe('0,1,40 1,0,40 41,41,0');
  expect(() => delayTable(table)).toThrow('needs --zones');
  expect(() => delayTable({ ...table, zones: ['us', 'asia'] }, zones)).toThrow('must be a list with eu, us');
});
