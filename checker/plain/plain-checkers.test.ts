import { describe, expect, test } from 'vitest';
import type { OperationTable } from '../history/operation-table.ts';
import { TableBuilder } from '../history/table-builder.ts';
import { tableOfOps } from '../history/table-rows.ts';
import { checkBank } from './check-bank.ts';
import { checkComments } from './check-comments.ts';
import { checkCounter } from './check-counter.ts';
import { checkLongFork } from './check-long-fork.ts';
import { checkMonotonic } from './check-monotonic.ts';
import { checkSequential } from './check-sequential.ts';
import { checkSet } from './check-set.ts';
import { checkSetFull } from './check-set-full.ts';
import { checkTotalQueue } from './check-total-queue.ts';
import { checkUniqueIds } from './check-unique-ids.ts';
import { plainCheckerNamed } from './named-plain-checkers.ts';
import { plainVerdict } from './plain-verdict.ts';

type Done = readonly [f: string, input: unknown, output?: unknown, type?: 'ok' | 'info' | 'fail'];

/** Sequential operations, each by a separate process. */
function history(...operations: readonly Done[]): OperationTable {
  const builder = new TableBuilder();
  for (const [process, [f, value, output = value, type = 'ok']] of operations.entries()) {
    builder.invoke({ process, f, value });
    builder.complete({ process, type, value: output });
  }
  return builder.build();
}

describe('a set', () => {
  test('reports an added element that is not read as lost', () => {
    const result = checkSet(history(['add', 1], ['add', 2], ['add', 3, 3, 'info'], ['read', null, [2, 3, 9]]));
    expect(result).toMatchObject({ kind: 'invalid', lost: [1], recovered: [3], unexpected: [9], okCount: 2 });
  });

  test('is unknown if an element was added after the last read', () => {
    expect(checkSet(history(['add', 1], ['read', null, [1]], ['add', 2]))).toMatchObject({
      kind: 'unknown',
      error: expect.stringContaining('The last read lacks 2'),
    });
  });

  test('is valid if every element is read, and unknown without a read', () => {
    expect(checkSet(history(['add', 1], ['read', null, [1]])).kind).toBe('valid');
    expect(checkSet(history(['add', 1])).kind).toBe('unknown');
  });
});

describe('a set that is read repeatedly', () => {
  test('reports an element that disappears permanently as lost', () => {
    const result = checkSetFull(history(['add', 1], ['add', 2], ['read', null, [1, 2]], ['read', null, [2]]));
    expect(result).toMatchObject({ kind: 'invalid', lost: [1], stableCount: 1 });
  });

  test('reports an element that reappears as stale, a violation only if linearizability is required', () => {
    const table = history(['add', 1], ['read', null, []], ['read', null, [1]]);
    expect(checkSetFull(table)).toMatchObject({ kind: 'valid', stale: [1] });
    expect(checkSetFull(table, { linearizable: true }).kind).toBe('invalid');
  });

  test('reports an element that appears twice in one read as duplicated', () => {
    expect(checkSetFull(history(['add', 1], ['read', null, [1, 1]]))).toMatchObject({
      kind: 'invalid',
      duplicated: [1],
    });
  });
});

test('a counter read must lie between the sums of definite and possible adds', () => {
  expect(checkCounter(history(['add', 2], ['add', 3, 3, 'info'], ['read', null, 5])).kind).toBe('valid');
  expect(checkCounter(history(['add', 2], ['add', 3, 3, 'fail'], ['read', null, 5])).errors).toEqual([[2, 5, 2]]);
  expect(checkCounter(history(['add', 2], ['add', -1], ['read', null, 2])).errors).toEqual([[1, 2, 1]]);
});

/** Events as `process type f value`, in their order. */
function events(...lines: readonly (readonly [process: number, type: 'invoke' | 'ok', f: string, value: unknown])[]) {
  return tableOfOps(lines.map(([process, type, f, value]) => ({ process, type, f, value })));
}

describe('a counter update concurrent with a read', () => {
  test.each([
    [-2, 0, true],
    [-2, -2, true],
    [-2, -3, false],
    [-2, 1, false],
    [2, 0, true],
    [2, 2, true],
    [2, 3, false],
    [2, -1, false],
  ])('of %i lets the read return %i: %s', (change, value, isLegal) => {
    const endsFirst = events(
      [0, 'invoke', 'read', null],
      [1, 'invoke', 'add', change],
      [1, 'ok', 'add', change],
      [0, 'ok', 'read', value],
    );
    const endsLast = events(
      [0, 'invoke', 'read', null],
      [1, 'invoke', 'add', change],
      [0, 'ok', 'read', value],
      [1, 'ok', 'add', change],
    );
    for (const table of [endsFirst, endsLast]) expect(checkCounter(table).kind).toBe(isLegal ? 'valid' : 'invalid');
  });

  test('is visible to every read that begins later', () => {
    const table = history(['add', 5], ['decrement', 2], ['inc', null], ['read', null, 4], ['read', null, 5]);
    expect(checkCounter(table)).toMatchObject({
      reads: [
        [4, 4, 4],
        [4, 5, 4],
      ],
      errors: [[4, 5, 4]],
    });
  });
});

test('a queue with a crashed drain is unknown, unless a dequeued element was never enqueued', () => {
  const crashed: Done = ['drain', null, null, 'info'];
  const drain = plainCheckerNamed('total-queue');
  for (const table of [history(['enqueue', 1], crashed), history(['enqueue', 1], ['dequeue', null, 1], crashed)]) {
    expect(drain && plainVerdict(table, drain)).toMatchObject({
      kind: 'unknown',
      reasons: [expect.stringContaining('A drain crashed'), expect.any(String)],
    });
  }
  expect(checkTotalQueue(history(['enqueue', 1], ['dequeue', null, 7], crashed)).kind).toBe('invalid');
  expect(checkTotalQueue(history(['enqueue', 1], ['drain', null, null, 'fail'])).kind).toBe('invalid');
});

test.each([
  [[1, 2, 3], 'valid', []],
  [[1, 3], 'unknown', []],
  [[3], 'invalid', [1, 2]],
])('a crashed dequeue explains one missing element: a drain of %j is %s', (drained, kind, lost) => {
  const enqueues = [1, 2, 3].map((element): Done => ['enqueue', element]);
  const table = history(...enqueues, ['dequeue', null, null, 'info'], ['drain', null, drained]);
  expect(checkTotalQueue(table)).toMatchObject({ kind, lost });
});

test('a queue must not lose acknowledged elements or invent new ones', () => {
  const result = checkTotalQueue(
    history(
      ['enqueue', 1],
      ['enqueue', 2],
      ['enqueue', 3, 3, 'info'],
      ['dequeue', null, 9],
      ['drain', null, [2, 2, 3]],
    ),
  );
  expect(result).toMatchObject({ kind: 'invalid', lost: [1], unexpected: [9], duplicated: [2], recovered: [3] });
  expect(checkTotalQueue(history(['enqueue', 1], ['dequeue', null, 1], ['dequeue', null, 1])).kind).toBe('valid');
});

test('identifiers must be unique', () => {
  expect(checkUniqueIds(history(['generate', null, 1], ['generate', null, 2])).kind).toBe('valid');
  expect(checkUniqueIds(history(['generate', null, 1], ['generate', null, 1])).duplicated).toEqual([[1, 2]]);
});

describe('a bank', () => {
  const read = (balances: unknown): Done => ['read', null, balances];

  test('keeps its total', () => {
    expect(checkBank(history(read({ 0: 10, 1: 5 }), read({ 0: 7, 1: 8 }))).kind).toBe('valid');
    const wrong = history(read({ 0: 10, 1: 5 }), read({ 0: 7, 1: 9 }), read({ 0: 0, 1: 0 }), read({ 0: 7, 1: 7 }));
    expect(checkBank(wrong).errors).toMatchObject({
      'wrong-total': { count: 3, first: { total: 16 }, worst: { total: 0 }, last: { total: 14 } },
    });
    expect(checkBank(history(read({ 0: 10, 1: 5 })), { accounts: ['0', '1'], total: 20 }).kind).toBe('invalid');
  });

  test('is read as a map, not as a register', () => {
    expect(() => checkBank(history(['write', 3], read(3)))).toThrow('the bank model expects reads that return a map');
    expect(() => checkBank(history(read(null)))).toThrow('and output null');
  });

  test('has no unexpected accounts, no missing balances, and no negative balances unless allowed', () => {
    const table = history(
      read({ 0: 10, 1: 5 }),
      read({ 0: 10, 2: 5 }),
      read({ 0: 15, 1: null }),
      read({ 0: -1, 1: 16 }),
    );
    expect(Object.keys(checkBank(table).errors)).toEqual(['unexpected-key', 'nil-balance', 'negative-value']);
    expect(checkBank(history(read({ 0: -1, 1: 16 })), { allowsNegative: true }).kind).toBe('valid');
  });
});

describe('reads of two keys', () => {
  const read = (x: unknown, y: unknown): Done => [
    'read',
    null,
    [
      ['r', 'x', x],
      ['r', 'y', y],
    ],
  ];

  test('fork when each misses a write that the other saw', () => {
    expect(checkLongFork(history(read(1, null), read(null, 1))).forks).toHaveLength(1);
  });

  test('are inconclusive when a key is written twice', () => {
    const twice = history(['write', [['w', 'x', 1]]], ['write', [['w', 'x', 2]]], read(1, null), read(null, 1));
    expect(checkLongFork(twice)).toMatchObject({ kind: 'unknown', multipleWrites: 'x' });
  });

  test('do not fork when one saw everything the other saw', () => {
    const result = checkLongFork(history(read(1, null), read(1, 1), read(null, null)));
    expect(result).toMatchObject({ kind: 'valid', readsCount: 3, earlyReadCount: 1, lateReadCount: 1 });
  });
});

test('reads of a monotonic number must never decrease', () => {
  expect(checkMonotonic(history(['read', null, 1], ['read', null, 2])).kind).toBe('valid');
  const result = checkMonotonic(history(['read', null, { x: 2, y: 1 }], ['read', null, { x: 1, y: 1 }]));
  expect(result.regressions).toMatchObject([{ key: 'x', from: 2, to: 1 }]);
});

describe('comments', () => {
  test('are invalid when one is visible without another that completed before it began', () => {
    const table = history(['write', 1], ['write', 2], ['read', null, [2]], ['read', null, [1, 2]], ['read', null, []]);
    const { kind, errors } = checkComments(table);
    expect([kind, errors.map(({ missing, expectedCount }) => [missing, expectedCount])]).toEqual([
      'invalid',
      [[[1], 1]],
    ]);
  });

  test('may be missing if they crashed or were concurrent', () => {
    const builder = new TableBuilder();
    builder.invoke({ process: 0, f: 'write', value: 1 });
    builder.invoke({ process: 1, f: 'write', value: 2 });
    builder.complete({ process: 0, type: 'ok', value: 1 });
    builder.complete({ process: 1, type: 'ok', value: 2 });
    builder.invoke({ process: 2, f: 'read', value: null });
    builder.complete({ process: 2, type: 'ok', value: [2] });
    expect(checkComments(builder.build()).kind).toBe('valid');
    expect(checkComments(history(['write', 1, 1, 'info'], ['write', 2], ['read', null, [2]])).kind).toBe('valid');
  });
});

test('if a write is visible, all earlier writes by the same client must be too', () => {
  const read = (...values: readonly unknown[]): Done => ['read', null, values];
  const fine = checkSequential(history(read('c', 'b', 'a'), read(null, 'b', 'a'), read(null, null)));
  expect(fine).toMatchObject({ kind: 'valid', allCount: 1, someCount: 2, noneCount: 1, badCount: 0 });
  expect(checkSequential(history(read('c', null, 'a')))).toMatchObject({ kind: 'invalid', badCount: 1 });
});

describe('as a verdict', () => {
  const bank = plainCheckerNamed('bank');
  const setFull = plainCheckerNamed('set-full');

  test('a result uses the same field names as Jepsen', () => {
    const verdict = bank && plainVerdict(history(['read', null, { a: 1 }]), bank, { a: 1, b: 1 });
    expect(verdict?.details).toMatchObject({
      'valid?': false,
      'read-count': 1,
      'first-error': { type: 'wrong-total' },
    });
  });

  test('a multi-key history is checked key by key', () => {
    const builder = new TableBuilder();
    for (const [process, [key, f, value]] of (
      [
        ['a', 'add', 1],
        ['b', 'add', 2],
        ['a', 'read', []],
        ['b', 'read', [2]],
      ] as const
    ).entries()) {
      builder.invoke({ process, f, key, value: f === 'add' ? value : null });
      builder.complete({ process, type: 'ok', key, value });
    }
    const verdict = setFull && plainVerdict(builder.build(), setFull);
    expect(verdict).toMatchObject({
      kind: 'invalid',
      details: { failures: ['a'], results: { a: { 'lost-count': 1 }, b: { 'valid?': true } } },
    });
  });
});
