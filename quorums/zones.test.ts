import { expect, test } from 'vitest';
import { parseZoneList } from './zones.ts';

const nodes = ['n1', 'n2', 'n3'];

test('zones have names and members, or only sizes', () => {
  const named = [
    { name: 'eu', nodes: ['n1', 'n3'] },
    { name: 'us', nodes: ['n2'] },
  ];
  expect(parseZoneList('eu=n1,n3;us=n2', nodes)).toEqual(named);
  expect(parseZoneList(' eu = n1, n3 ; us=n2', nodes)).toEqual(named);
  expect(parseZoneList('2,1', nodes)).toEqual([
    { name: 'z1', nodes: ['n1', 'n2'] },
    { name: 'z2', nodes: ['n3'] },
  ]);
});

test.each([
  ['', 'zones have the form'],
  ['eu', 'zones have the form'],
  ['eu=n1,n2;us=n4', 'there is no node "n4"; the nodes are n1, n2, n3'],
  ['eu=n1,n2', 'n3 is in no zone'],
  ['eu=n1,n2,n3;us=n3', 'n3 is in two zones'],
  ['eu=n1,n2;eu=n3', 'two zones have the same name'],
  ['2,2', 'the sizes add up to 4 nodes, but there are 3'],
  ['3,0', 'a zone needs at least one node'],
])('invalid zones are rejected with a one-line error: %j', (text, why) => {
  expect(() => parseZoneList(text, nodes)).toThrow(why);
  expect(() => parseZoneList(text, nodes)).toThrow(/^[^\n]*$/);
});
