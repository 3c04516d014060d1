import { describe, expect, test } from 'vitest';
import { DefiniteFailure } from '../definition.ts';
import { parseExactly, printExactly } from './exact-json.ts';
import { readMessage } from './message.ts';
import { resultOf } from './requests.ts';
import { topology, topologyNames } from './topology.ts';

describe('a reply', () => {
  const write = { body: { type: 'write', key: 1, value: 2 } };

  test.each([1, 10, 11, 12, 14, 20, 21, 22, 30])('with error %i is a definite failure', (code) => {
    expect(() => resultOf(write, { type: 'error', code })).toThrow(DefiniteFailure);
  });

  test.each([
    { type: 'error', code: 0 },
    { type: 'error', code: 13 },
    { type: 'error', code: 1000 },
    { type: 'error', code: '11' },
    { type: 'read_ok' },
  ])('%j leaves the outcome unknown', (reply) => {
    expect(() => resultOf(write, reply)).toThrow(expect.not.objectContaining({ name: new DefiniteFailure('').name }));
  });

  test('that a key does not exist is a read of null', () => {
    expect(resultOf({ body: { type: 'read', key: 1 } }, { type: 'error', code: 20 })).toBeNull();
  });
});

test('numbers of 64 bits keep their digits', () => {
  const text = '{"id":9007199254740993,"text":"9007199254740993","list":[-18446744073709551615,0.12345678901234568]}';
  expect(printExactly(parseExactly(text))).toBe(text);
});

test.each([
  ['', 'an empty line'],
  ['[1]', 'not a JSON object: [1]'],
  ['{"src":"n1","body":{}}', 'needs the strings "src" and "dest"'],
  ['{"src":"n1","dest":"n9","body":{}}', 'whose "dest" is no node'],
])('the line %j is no message', (line, words) => {
  expect(readMessage(line, (name) => name === 'n1')).toContain(words);
});

describe('topologies', () => {
  const named = (count: number): readonly string[] => Array.from({ length: count }, (_, place) => `n${place}`);

  test('a grid is filled row by row', () => {
    expect(topology('grid', named(5))).toEqual({
      n0: ['n3', 'n1'],
      n1: ['n4', 'n2', 'n0'],
      n2: ['n1'],
      n3: ['n0', 'n4'],
      n4: ['n1', 'n3'],
    });
  });

  test.each(topologyNames)('%s connects all nodes, in both directions', (name) => {
    for (const nodes of [1, 2, 7, 25].map(named)) {
      const neighbours = topology(name, nodes);
      const reached = new Set(['n0']);
      for (const node of reached)
        for (const other of neighbours[node] ?? []) {
          expect(neighbours[other]).toContain(node);
          reached.add(other);
        }
      expect(reached).toEqual(new Set(nodes));
    }
  });
});
