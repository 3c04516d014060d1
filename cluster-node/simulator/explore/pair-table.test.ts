import { expect, test } from 'vitest';
import { PairTable } from './pair-table.ts';

test('pairs keep their ids while the table grows, and their order matters', () => {
  const table = new PairTable();
  const pairs = Array.from({ length: 10_000 }, (_, index) => [index % 100, Math.floor(index / 100)] as const);
  expect(pairs.map(([one, other]) => table.idOf(one, other))).toEqual([...pairs.keys()]);
  expect(pairs.map(([one, other]) => table.get(one, other))).toEqual([...pairs.keys()]);
  expect(table.get(100, 0)).toBe(-1);
});
