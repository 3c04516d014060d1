import { describe, expect, test } from 'vitest';
import { judgeTransactions } from './judge-transactions.ts';
import { type TransactionRow, tableOfTransactions } from './table-of-transactions.ts';
import type { MicroOperation } from './transaction-table.ts';
import type { JudgedTransactions } from './transaction-verdict.ts';

type SessionsResult = JudgedTransactions & Readonly<{ kept: readonly string[]; broken: readonly string[] }>;

const r = (key: string, value: unknown): MicroOperation => ['r', key, value];
const w = (key: string, value: unknown): MicroOperation => ['w', key, value];
const done = (process: number, ...value: readonly MicroOperation[]): TransactionRow => ({ process, type: 'ok', value });

function check(...rows: readonly TransactionRow[]): SessionsResult {
  const question = {
    workload: 'rw-register',
    consistency: 'causal',
    unwrittenReads: undefined,
    hasRealTime: false,
  } as const;
  return judgeTransactions(tableOfTransactions(rows), question).details as SessionsResult;
}

function explanationOf({ anomalies }: SessionsResult): string {
  const explanation = Object.values(anomalies)[0]?.[0]?.['explanation'];
  return Array.isArray(explanation) ? explanation.join('\n') : '';
}

describe('the weakest violated level', () => {
  test('is read committed when a transaction reads a value it has already seen overwritten', () => {
    const result = check(done(0, w('x', 1)), done(0, w('x', 2), w('y', 2)), done(1, r('y', 2), r('x', 1)));
    expect(result.kept).toEqual([]);
    expect(explanationOf(result)).toBe(
      [
        'Let T1 = operation 1 of process 0: [["w","x",2],["w","y",2]].',
        'Let T2 = operation 2 of process 1: [["r","y",2],["r","x",1]].',
        'Let T3 = operation 0 of process 0: [["w","x",1]].',
        'T3 wrote "x" before T1, because process 0 executed T3 before T1.',
        `T1 < T2, because T2 saw T1's write of 2 to "y".`,
        `However, T2 < T1, because T2 read 1 and so missed T1's write of 2 to "x": a contradiction.`,
      ].join('\n'),
    );
  });

  test('is read atomic when a transaction sees half of another', () => {
    const result = check(done(0, w('x', 1), w('y', 1)), done(1, r('x', null), r('y', 1)));
    expect(result.kept).toEqual(['read-committed']);
    expect(explanationOf(result)).toContain('T2 read the first value and so missed');
  });

  test('is read atomic when a session misses its own write', () => {
    expect(check(done(0, w('x', 1)), done(0, r('x', null))).kept).toEqual(['read-committed']);
  });

  test('is causal consistency when an effect is seen without its cause', () => {
    const result = check(done(0, w('x', 1)), done(1, r('x', 1), w('y', 1)), done(2, r('y', 1)), done(2, r('x', null)));
    expect(result.broken).toEqual(['causal-cerone']);
    expect(explanationOf(result)).toContain('T3 < T4, because process 2 executed T3 before T4');
  });

  test("is none when two transactions miss each other's writes", () => {
    expect(check(done(0, r('y', null), w('x', 1)), done(1, r('x', null), w('y', 1))).broken).toEqual([]);
  });

  test('is read committed when session order and reads form a cycle', () => {
    expect(check(done(0, r('y', 1)), done(0, w('x', 1)), done(1, r('x', 1)), done(1, w('y', 1))).kept).toEqual([]);
  });
});

test('the writes of a large transaction are found in any key order', () => {
  const keys = Array.from({ length: 20 }, (_, n) => `k${n}`);
  const named = done(9, ...keys.map((key) => r(key, null)));
  const much = done(0, ...keys.toReversed().map((key) => w(key, 1)));
  for (const key of keys.slice(1)) {
    expect(check(named, much, done(1, r('k0', 1), r(key, null))).kept, key).toEqual([]);
    expect(check(named, much, done(1, r(key, null), r('k0', 1))).kept, key).toEqual(['read-committed']);
  }
});

test('reading two values of one key in one transaction violates only read atomic', () => {
  const result = check(done(0, w('x', 1)), done(1, w('x', 2)), done(2, r('x', 1), r('x', 2)));
  expect(result.kept).toEqual(['read-committed']);
});

test.each([
  ['G1a', [{ process: 0, type: 'fail', value: [w('x', 1)] }, done(1, r('x', 1))]],
  ['G1b', [done(0, w('x', 1), w('x', 2)), done(1, r('x', 1))]],
  ['garbage-read', [done(0, r('x', 1))]],
  ['future-read', [done(0, r('x', 1), w('x', 1))]],
  ['internal', [done(0, w('x', 1)), done(1, w('x', 2), r('x', 1))]],
] as const)('%s violates every level', (type, rows) => {
  const { kept, counts } = check(...rows);
  expect([kept, counts]).toEqual([[], { [type]: 1 }]);
});

test('a value is not intermediate if it is the last write of its committed writer', () => {
  expect(check(done(0, w('x', 1), w('x', 2), w('x', 1)), done(1, r('x', 1))).kind).toBe('valid');
  const failed: TransactionRow = { process: 2, type: 'fail', value: [w('x', 1), w('x', 2)] };
  expect(check(failed, done(0, w('x', 1)), done(1, r('x', 1))).kind).toBe('valid');
});

test('a crashed transaction took effect if it was read from, and may not have otherwise', () => {
  const crashed: TransactionRow = { process: 1, type: 'info', value: [w('x', 2), w('y', 2)] };
  expect(check(done(0, w('x', 1)), crashed, done(2, r('x', 1))).broken).toEqual([]);
  expect(check(done(0, w('x', 1)), crashed, done(2, r('y', 2), r('x', null))).kept).toEqual([]);
});

test('a long session and thousands of sessions are handled', () => {
  const chain = Array.from({ length: 30_000 }, (_, n) => done(n % 3, r('x', n === 0 ? null : n), w('x', n + 1)));
  expect(check(...chain).broken).toEqual([]);
  const crowd = Array.from({ length: 2000 }, (_, n) => done(n, w(`x${n % 10}`, n)));
  expect(check(...crowd, done(0, r('x1', null))).broken).toEqual([]);
  expect(check(...crowd, done(10, r('x0', 10)), done(10, r('x0', 0)), done(10, r('x0', 10))).broken).toEqual([
    'causal-cerone',
  ]);
});

test('a value written by two transactions cannot be traced, so finding no violation gives unknown', () => {
  const rows = [done(0, w('x', 1)), done(1, w('x', 1)), done(2, r('x', 1))];
  expect(check(...rows)).toMatchObject({ kind: 'unknown', broken: [], duplicateWrites: 1, untracedReads: 1 });
  const torn = [...rows, done(3, w('y', 1), w('z', 1)), done(4, r('y', 1), r('z', null))];
  expect(check(...torn).broken).toContain('read-atomic');
});
