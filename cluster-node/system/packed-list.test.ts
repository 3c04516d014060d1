import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { PackedList } from './packed-list.ts';

function listOf(rows: readonly (readonly number[])[]): PackedList<readonly number[]> {
  const list = new PackedList<readonly number[]>({ rowOf: (row) => row, itemOf: (row) => [...row] });
  for (const row of rows) list.push(row);
  return list;
}

test('any sequence of numbers is read back exactly, across pages and more than once', () => {
  const edges = [0, 63, 64, 127, 8191, 8192, 2 ** 30 - 1, 2 ** 30, 2 ** 31, 2 ** 53 - 1, 0.1, 1e-20, 1e300, Infinity];
  const numbers = [...edges, ...edges.slice(1).map((number) => -number), Number.NaN];
  const rng = seededRng(1);
  const drawn = (): number => numbers[rng.int(0, numbers.length - 1)] ?? 0;
  const rows = Array.from({ length: 10_000 }, () => [drawn(), drawn()]);
  const list = listOf(rows);
  expect(list).toHaveLength(rows.length);
  expect([[...list], [...list]]).toEqual([rows, rows]);
});

test('an empty list has no items', () => {
  expect([...listOf([])]).toEqual([]);
});
