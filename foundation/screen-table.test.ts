import { expect, test } from 'vitest';
import { screenTable } from './screen-table.ts';

const rows = [
  ['node', 'ok', 'v24'],
  ['engine', 'absent', `${'word '.repeat(50)}end`],
];

test('a long sentence continues in its column, and loses no word', () => {
  const [short, long = []] = screenTable(rows);
  expect(short).toEqual(['node    ok      v24']);
  expect(long.map((line) => line.indexOf('word'))).toEqual([16, 16, 16]);
  expect(Math.max(...long.map(({ length }) => length))).toBeLessThanOrEqual(120);
  expect(long.join(' ').replaceAll(/ +/g, ' ')).toBe(rows[1]?.join(' '));
});

test('a row that may not have enough lines ends with a mark', () => {
  expect(screenTable(rows, 2)[1]).toEqual([expect.stringMatching(/^engine /), expect.stringMatching(/ word…$/)]);
});
