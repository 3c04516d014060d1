import { expect, test } from 'vitest';
import { judgeTransactions } from './judge-transactions.ts';
import { type TransactionRow, tableOfTransactions } from './table-of-transactions.ts';

function announced(rows: readonly TransactionRow[], hasRealTime: boolean): readonly string[] {
  const sentences: string[] = [];
  const question = {
    workload: 'rw-register',
    consistency: 'serializable',
    hasRealTime,
    unwrittenReads: undefined,
  } as const;
  const { kind } = judgeTransactions(tableOfTransactions(rows), question, {
    onInvalid: (verdict) => sentences.push(...(verdict.kind === 'invalid' ? verdict.evidence : [])),
  });
  return [kind, ...sentences];
}

test('an impossible read is announced before the search for cycles', () => {
  const read = { process: 1, type: 'ok', value: [['r', 'x', 1]] } as const;
  expect(announced([{ process: 0, type: 'fail', value: [['w', 'x', 1]] }, read], true)).toEqual([
    'invalid',
    'The transactions show G1a, which serializable forbids.',
  ]);
  expect(announced([{ process: 0, type: 'ok', value: [['w', 'x', 1]] }, read], true)).toEqual(['valid']);
});

test('a refuted level is announced before the weaker ones are searched', () => {
  const skewed = (process: number, read: string, written: string): TransactionRow => ({
    process,
    type: 'ok',
    value: [
      ['r', read, null],
      ['w', written, 1],
    ],
  });
  expect(announced([skewed(0, 'x', 'y'), skewed(1, 'y', 'x')], false)).toEqual([
    'invalid',
    'No order of the commits satisfies serializable.',
  ]);
});
