import { describe, expect, test } from 'vitest';
import type { Verdict } from '../verdict.ts';
import { judgeTransactions } from './judge-transactions.ts';
import { type TransactionRow, tableOfTransactions } from './table-of-transactions.ts';
import type { TransactionQuestion } from './transaction-question.ts';
import type { MicroOperation } from './transaction-table.ts';

const r = (key: string, value: unknown): MicroOperation => ['r', key, value];
const w = (key: string, value: unknown): MicroOperation => ['w', key, value];
const done = (process: number, ...value: readonly MicroOperation[]): TransactionRow => ({ process, type: 'ok', value });

function judge(rows: readonly TransactionRow[], asked: Partial<TransactionQuestion> = {}): Verdict {
  const question = {
    workload: 'rw-register',
    consistency: undefined,
    unwrittenReads: undefined,
    hasRealTime: true,
  } as const;
  return judgeTransactions(tableOfTransactions(rows), { ...question, ...asked });
}

/** Process 1 reads an older version than before. */
const goingBack = [done(0, w('x', 1)), done(0, w('x', 2)), done(1, r('x', 2)), done(1, r('x', 1))];
/** Write skew: each transaction reads the old version of the register that the other one writes. All processes differ. */
const skew = [done(0, w('x', 0), w('y', 0)), done(1, r('x', 0), w('y', 1)), done(2, r('y', 0), w('x', 1))];

describe('registers with real time are also checked for session order', () => {
  test.each(['strict-serializable', 'strong-snapshot-isolation', 'strong-session-snapshot-isolation'])(
    'under %s',
    (consistency) => {
      expect(judge(goingBack, { consistency })).toMatchObject({
        kind: 'invalid',
        details: { anomalyTypes: ['G-single-item-process'], not: ['causal-cerone'] },
      });
    },
  );

  test.each(['serializable', 'snapshot-isolation', 'strong-read-committed'])('but not under %s', (consistency) => {
    expect(judge(goingBack, { consistency }).kind).toBe('valid');
  });

  test('if only serializability is violated, snapshot models are not ruled out', () => {
    const overlapping = skew.map((row, place) => (place === 0 ? row : { ...row, call: 1 + place, ret: 8 + place }));
    expect(judge(overlapping)).toMatchObject({
      kind: 'invalid',
      details: {
        not: ['repeatable-read'],
        alsoNot: ['serializable', 'strict-serializable', 'strong-session-serializable'],
      },
    });
    expect(judge(overlapping, { consistency: 'strong-snapshot-isolation' }).kind).toBe('valid');
  });

  test('a value that may be the initial one is not a violation', () => {
    const rows = [done(0, r('x', 7)), done(1, r('x', 7), w('x', 1)), done(2, r('x', 1))];
    expect(judge(rows).kind).toBe('valid');
    expect(judge(rows, { consistency: 'causal' }).kind).toBe('valid');
    expect(judge(rows, { consistency: 'causal', unwrittenReads: 'garbage-read' }).kind).toBe('invalid');
  });
});

describe('the weaker models of the lattice with real time', () => {
  test('read atomic matches Elle and ignores session order', () => {
    const forgotten = [done(0, w('x', 1)), done(0, r('x', null))];
    expect(judge(forgotten, { consistency: 'read-atomic' }).kind).toBe('valid');
    expect(judge(forgotten, { consistency: 'read-atomic', hasRealTime: false }).kind).toBe('invalid');
    expect(judge([done(0, r('x', 1), w('x', 1))], { consistency: 'read-atomic' }).kind).toBe('invalid');
  });

  const a = (key: string, value: number): MicroOperation => ['append', key, value];
  const both = done(0, a('x', 1), a('y', 1));
  test.each([
    ['registers', 'rw-register', [done(0, w('x', 1), w('y', 1)), done(1, r('y', null), r('x', 1))]],
    ['lists', 'list-append', [both, done(1, r('y', []), r('x', [1]))]],
    ['lists that go on', 'list-append', [both, done(1, a('x', 2)), done(2, r('y', []), r('x', [1, 2]))]],
    ['lists with earlier elements', 'list-append', [done(1, a('y', 0)), both, done(2, r('y', [0]), r('x', [1]))]],
    ['a list that the reader appends to', 'list-append', [both, done(1, r('y', []), a('x', 2), r('x', [1, 2]))]],
  ] as const)('a transaction must not see half of another one in %s', (_what, workload, rows) => {
    for (const consistency of ['read-atomic', 'update-atomic', 'parallel-snapshot-isolation', 'prefix'])
      expect(judge(rows, { workload, consistency })).toMatchObject({
        kind: 'invalid',
        details: { not: expect.arrayContaining(['read-atomic']) },
      });
    for (const consistency of ['read-committed', 'monotonic-atomic-view'])
      expect(judge(rows, { workload, consistency }).kind).toBe('valid');
  });

  test('read atomic is unknown if it was not checked to the end', () => {
    const table = tableOfTransactions([done(0, w('x', 1), w('y', 1)), done(1, r('y', null), r('x', 1))]);
    const question = {
      workload: 'rw-register',
      consistency: 'read-atomic',
      unwrittenReads: undefined,
      hasRealTime: true,
    } as const;
    const kinds = Array.from({ length: 80 }, (_, timeLimitMs) => {
      let now = 0;
      return judgeTransactions(table, question, { now: () => now++, timeLimitMs }).kind;
    });
    expect([...new Set(kinds)]).toEqual(['unknown', 'invalid']);
  });

  test('causal includes session order', () => {
    expect(judge(goingBack, { consistency: 'causal' }).kind).toBe('invalid');
  });
});

describe('if no transaction depends on another', () => {
  const failed: TransactionRow = { process: 1, type: 'fail', value: [w('x', 2)] };
  const crashed: TransactionRow = { process: 2, type: 'info', value: [w('x', 3)], call: 0 };
  const committed = { ...done(0, w('x', 1)), call: 1, ret: 5 };

  test.each([
    ['one committed', [committed]],
    [
      'one committed and the others failed before',
      [
        { ...failed, call: 0, ret: 1 },
        { ...committed, call: 2, ret: 3 },
      ],
    ],
    ['one committed and the others failed later', [committed, { ...failed, call: 6, ret: 7 }]],
    ['two committed at the same time', [committed, { ...done(1, w('y', 1)), call: 3, ret: 4 }]],
  ])('and %s, the verdict is valid with a warning that it shows little', (_what, rows) => {
    for (const consistency of ['strict-serializable', 'serializable'])
      expect(judge(rows, { consistency })).toMatchObject({
        kind: 'valid',
        evidence: expect.arrayContaining([expect.stringContaining('this shows little about the system')]),
      });
  });

  test.each([
    ['none committed', [failed]],
    ['some crashed', [crashed, committed]],
    ['all crashed', [crashed]],
  ])('and %s, the verdict is unknown, and no case is shown', (_what, rows) => {
    expect(judge(rows)).toMatchObject({
      kind: 'unknown',
      reasons: ['empty-transaction-graph: no transaction could be shown to depend on another, so nothing is known.'],
    });
  });
});

describe('register versions follow real time', () => {
  const stale = [done(1, w('x', 1)), done(2, w('x', 2)), done(3, r('x', 1))];

  test.each(['strict-serializable', 'strong-snapshot-isolation'])('under %s', (consistency) => {
    expect(judge(stale, { consistency })).toMatchObject({
      kind: 'invalid',
      details: {
        anomalyTypes: ['G-single-item-realtime'],
        not: ['strong-snapshot-isolation'],
        alsoNot: ['strict-serializable'],
      },
    });
  });

  test.each(['serializable', 'snapshot-isolation', 'strong-read-committed'])('but not under %s', (consistency) => {
    expect(judge(stale, { consistency }).kind).toBe('valid');
  });

  test('and so does the initial state, if it was read before a write completed', () => {
    expect(judge([done(1, r('x', 0)), done(2, w('x', 1)), done(3, r('x', 0))])).toMatchObject({
      kind: 'invalid',
      details: { not: ['strong-snapshot-isolation'] },
    });
  });

  test('also if it is only read later, unless the user says that writes are missing', () => {
    const rows = [done(0, w('x', 2)), done(1, r('x', 3)), done(2, r('x', 2))];
    expect(judge(rows)).toMatchObject({
      kind: 'invalid',
      evidence: expect.arrayContaining([expect.stringMatching(/^Nobody wrote 3 to "x".*--unwritten-reads ignored/)]),
    });
    expect(judge(rows, { unwrittenReads: 'ignored' })).toMatchObject({ kind: 'valid', code: 'no-complete-method' });
  });

  test('even if two writes overlap and later reads disagree about their order', () => {
    const writes = [
      { ...done(1, w('x', 1)), call: 0, ret: 2 },
      { ...done(2, w('x', 2)), call: 1, ret: 3 },
    ];
    const read = (process: number, value: number): TransactionRow => ({
      ...done(process, r('x', value)),
      call: 2 * process,
      ret: 2 * process + 1,
    });
    expect(judge([...writes, read(3, 1), read(4, 1)]).kind).toBe('valid');
    expect(judge([...writes, read(3, 2), read(4, 2)]).kind).toBe('valid');
    expect(judge([...writes, read(3, 1), read(4, 2)])).toMatchObject({
      kind: 'invalid',
      details: { anomalyTypes: ['G-single-item-realtime'], not: ['strong-snapshot-isolation'] },
    });
  });
});

describe('keys with an unknown version order are counted', () => {
  const rows = [done(0, w('x', 1), w('y', 1)), done(0, r('x', 1)), done(0, w('x', 2)), done(1, r('x', 2), r('y', 1))];
  const hasAnswer = (verdict: Verdict): boolean => JSON.stringify(verdict).includes('The version order of 1 key');

  test.each([{}, { sequentialKeys: true }, { linearizableKeys: true }])('with %j', (asked) => {
    const verdict = judge(rows, { consistency: 'update-serializable', ...asked });
    const isUnknown = Object.keys(asked).length === 0;
    expect(verdict).toMatchObject({ kind: 'valid', details: { unorderedKeyCount: isUnknown ? 1 : 0 } });
    expect(hasAnswer(verdict)).toBe(isUnknown);
  });

  test('and a transaction that reads and writes a key implies no order without the assumption', () => {
    const updated = [done(0, w('x', 1)), done(1, r('x', 1), w('x', 2))];
    expect(judge(updated, { consistency: 'serializable' })).toMatchObject({ details: { unorderedKeyCount: 1 } });
    expect(judge(updated, { consistency: 'serializable', writesFollowReads: true })).toMatchObject({
      details: { unorderedKeyCount: 0 },
    });
  });

  test('and crashed writes that nobody read need no order', () => {
    const crashed: TransactionRow = { process: 2, type: 'info', value: [w('y', 9)] };
    expect(judge([...rows, crashed], { consistency: 'serializable' })).toMatchObject({
      details: { unorderedKeyCount: 1 },
    });
  });
});
