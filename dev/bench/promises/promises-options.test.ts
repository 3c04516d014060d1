import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allCells, type Cell, nameOf } from './cells.ts';
import { parsePromisesOptions } from './promises-options.ts';
import { stores } from './stores.ts';

const cellsOf = (line: string): readonly Cell[] => parsePromisesOptions(line.match(/\S+/g) ?? []).cells;

test('the sample has each store, and each of the 36 ways to test one', () => {
  const sample = cellsOf('');
  expect(new Set(sample.map(({ store }) => store))).toEqual(new Set(stores));
  expect(new Set(sample.map((cell) => nameOf(cell).replace(/^\S+/, ''))).size).toBe(36);
  expect(sample.length).toBeLessThan(allCells().length / 10);
});

test('filters choose cells', () => {
  expect(cellsOf('--all --flaw kill,term --command hunt --form compose --environment real').map(nameOf)).toEqual([
    'kill hunt compose real 1',
    'kill hunt compose real 3',
    'term hunt compose real 3',
  ]);
  expect(() => cellsOf('--flaw term --nodes 1')).toThrow('no cell matches');
  expect(() => cellsOf('--form pod')).toThrow('it takes process, image, compose');
});

test('a witness comes with the same run of the correct store', () => {
  const [witness, twin] = cellsOf('--witnesses --flaw power');
  expect(witness).toMatchObject({ environment: 'sim', store: { flaw: 'power' } });
  expect(twin).toMatchObject({
    options: witness?.options,
    store: { flaw: 'none', gap: null, keys: witness?.store.keys },
  });
});

test('the program has the flaws of the stores, and no others', () => {
  const files = ['store.c', 'node.h', 'journal.h', 'peers.h', 'raft.h', 'clients.h'];
  const source = files.map((file) => readFileSync(join(import.meta.dirname, 'program', file), 'utf8')).join('');
  const flaws = [...source.matchAll(/\b(?:has|breakIf)\("([^"]+)"\)/g)].map(([, flaw]) => flaw);
  expect(new Set([...flaws, 'none'])).toEqual(new Set(stores.map(({ flaw }) => flaw)));
});
