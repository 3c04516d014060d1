import { describe, expect, test } from 'vitest';
import { checkTransactions, type TransactionsResult } from './check-transactions.ts';
import { type TransactionRow, tableOfTransactions } from './table-of-transactions.ts';
import type { MicroOperation } from './transaction-table.ts';

const append = (value: unknown): MicroOperation => ['append', 'x', value];
const read = (...list: readonly unknown[]): MicroOperation => ['r', 'x', list];
const done = (type: TransactionRow['type'], ...value: readonly MicroOperation[]): TransactionRow => ({
  process: 0,
  type,
  value,
});
const check = (...rows: readonly TransactionRow[]): TransactionsResult =>
  checkTransactions(tableOfTransactions(rows), { workload: 'list-append' });

describe('a read of an intermediate append', () => {
  test('is G1b if the transaction committed', () => {
    const { anomalyTypes } = check(done('ok', append(1), append(2)), done('ok', read(1)));
    expect(anomalyTypes).toContain('G1b');
    expect(anomalyTypes).not.toContain('G1a');
  });

  test('is G1a and G1b if the transaction was aborted', () => {
    const { anomalyTypes } = check(done('fail', append(1), append(2)), done('ok', read(1)));
    expect(anomalyTypes).toEqual(expect.arrayContaining(['G1a', 'G1b']));
  });

  test('is only G1a if the last append of an aborted transaction was read', () => {
    expect(check(done('fail', append(1), append(2)), done('ok', read(1, 2))).anomalyTypes).not.toContain('G1b');
  });
});

describe('two transactions that read a list and append to it', () => {
  const appends = [1, 2, 5, 6].map((value) => done('ok', append(value)));
  const updates = (one: readonly unknown[], other: readonly unknown[]): readonly string[] =>
    check(...appends, done('ok', read(...one), append(3)), done('ok', read(...other), append(4))).anomalyTypes;

  test.each([
    [
      [1, 2],
      [1, 2],
    ],
    [[2], [2]],
    [[], []],
  ])('lose an update if both read %j', (one, other) => {
    expect(updates(one, other)).toContain('lost-update');
  });

  test.each([
    ['contradict each other', [1, 2], [2]],
    ['contradict a third one', [1, 2], [5, 2]],
    ['repeat an element', [1, 2, 1], [1]],
  ])('lose no update if they read different lists with the same last element that %s', (_how, one, other) => {
    expect(updates(one, other)).not.toContain('lost-update');
  });

  test('lose an update if both read a list that contradicts the longest one', () => {
    const longest = done('ok', read(5, 6, 2));
    expect(
      check(...appends, longest, done('ok', read(2), append(3)), done('ok', read(2), append(4))).anomalyTypes,
    ).toContain('lost-update');
  });
});
