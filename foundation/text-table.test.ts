import { expect, test } from 'vitest';
import { textTable, textTableRow } from './text-table.ts';

test('a table aligns strings left and numbers right, and has no trailing spaces', () => {
  expect(
    textTable([
      ['name', 'count', 'remark'],
      ['classic', 7, ''],
      ['fast', 12_345, 'ok'],
    ]),
  ).toEqual(['name     count  remark', 'classic      7', 'fast     12345  ok']);
});

test('a table without rows is empty', () => {
  expect(textTable([])).toEqual([]);
});

test('fixed-width rows right-align all columns except the first', () => {
  const widths = [8, 6, 5];
  expect([
    textTableRow(widths, ['name', 'writes', 'ratio']),
    textTableRow(widths, ['classic', 7, '1.50']),
    textTableRow(widths, ['a long name', '12', '']),
  ]).toEqual(['name      writes  ratio', 'classic        7   1.50', 'a long name      12']);
});
