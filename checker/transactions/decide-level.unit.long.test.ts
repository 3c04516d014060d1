import { describe, expect, test } from 'vitest';
import { checkHistory, type HistoryCheckOptions, type HistoryVerdict } from '../check-history.ts';
import { explanationForms } from '../explain/explanation.ts';
import { type IsolatedStore, isolatedStoreHistory } from '../testing/isolated-store.ts';
import { type TransactionRow, tableOfTransactions } from './table-of-transactions.ts';
import type { MicroOperation } from './transaction-table.ts';

function historyOf(store: Partial<IsolatedStore>): readonly TransactionRow[] {
  const usual = { seed: 1, count: 3_000, clients: 30, keys: 10, blindShare: 0.5, staleness: 20, unknownShare: 0.02 };
  return isolatedStoreHistory({ ...usual, level: 'serializable', workload: 'rw-register', ...store });
}

/** The clock advances each time that it is read, so the limit is one of steps. */
function check(rows: readonly TransactionRow[], options: HistoryCheckOptions): HistoryVerdict {
  let now = 0;
  return checkHistory(tableOfTransactions(rows), { now: () => now++, timeLimitMs: 2_000, ...options });
}

/** Appends transactions such as `w0=a r1=b`, each in a process of its own. */
function followedBy(rows: readonly TransactionRow[], texts: readonly string[]): readonly TransactionRow[] {
  const end = Math.max(0, ...rows.map(({ ret = 0 }) => ret)) + 1;
  const operation = (word: string): MicroOperation => [
    word.charAt(0),
    Number(word.slice(1, word.indexOf('='))),
    word.split('=')[1],
  ];
  const added = texts.map(
    (text, place): TransactionRow => ({
      process: 1e6 + place,
      type: 'ok',
      value: text.split(' ').map(operation),
      call: end + place,
      ret: end + texts.length + place,
    }),
  );
  return [...rows, ...added];
}

describe.each(['rw-register', 'list-append'] as const)('a long history of %s', (workload) => {
  test.each([
    ['read-atomic', 'update-atomic'],
    ['update-atomic', 'parallel-snapshot-isolation'],
    ['causal', 'prefix'],
    ['parallel-snapshot-isolation', 'snapshot-isolation'],
    ['prefix', 'snapshot-isolation'],
    ['snapshot-isolation', 'serializable'],
    ['serializable', 'strict-serializable'],
  ] as const)('from a store with %s has that level, and not %s', (level, stronger) => {
    const rows = historyOf({ level, workload });
    expect(check(rows, { consistency: level })).toMatchObject({
      kind: 'valid',
      details: { commitOrder: expect.any(Array) },
    });
    expect(check(rows, { consistency: stronger }).kind).toBe('invalid');
  });

  test.each([
    ['causal', 'prefix'],
    ['prefix', 'snapshot-isolation'],
    ['snapshot-isolation', 'serializable'],
  ] as const)('in sessions, from a store with %s has that level, and not %s', (level, stronger) => {
    const byClient = historyOf({ level, workload, keepsSessions: true }).toSorted((a, b) => a.process - b.process);
    const rows = byClient.map(({ process, type, value }) => ({ process, type, value }));
    expect(check(rows, { consistency: level, hasRealTime: false }).kind).toBe('valid');
    expect(check(rows, { consistency: stronger, hasRealTime: false }).kind).toBe('invalid');
  });
});

test.each([true, false])(
  'a history that lists one client after the other is decided; with times: %s',
  (hasRealTime) => {
    const byClient = historyOf({ staleness: 0, unknownShare: 0 }).toSorted((one, other) => one.process - other.process);
    const rows = byClient.map(({ process, type, value }) => ({ process, type, value }));
    expect(check(rows, { consistency: 'serializable', hasRealTime, timeLimitMs: 60 }).kind).toBe('valid');
  },
);

test.each([
  ['serializable', 'serializable'],
  ['serializable', 'snapshot-isolation'],
  ['snapshot-isolation', 'snapshot-isolation'],
  ['prefix', 'prefix'],
] as const)('many sessions with a hot key cost few steps; store: %s, level: %s', (level, consistency) => {
  const load = { count: 10_000, clients: 500, keys: 1_000, hotShare: 0.3, blindShare: 0.9, unknownShare: 0 };
  const byClient = historyOf({ ...load, level, keepsSessions: true }).toSorted((a, b) => a.process - b.process);
  const rows = byClient.map(({ process, type, value }) => ({ process, type, value }));
  let readings = 0;
  expect(check(rows, { consistency, hasRealTime: false, now: () => readings++ }).kind).toBe('valid');
  expect(readings).toBeLessThan(level === 'serializable' ? 130 : 250);
});

test('a violation that the search has found outlasts its share of the time, and the limit of the later searches', () => {
  const fork = ['w0=old w1=old w2=old', 'r2=old w0=a', 'r2=old w1=b', 'r0=a r1=old', 'r0=old r1=b'];
  const rows = followedBy([], fork);
  const question = { consistency: 'prefix', hasRealTime: false, timeLimitMs: 100 };
  /** The time stands still, but jumps to `laterMs` after this many readings of the clock. */
  const kindWith = (readings: number, laterMs: number): string => {
    let left = readings;
    return check(rows, { ...question, now: () => (left-- > 0 ? 0 : laterMs) }).kind;
  };
  // The first two readings of the clock set the deadline.
  const kindsWith = (laterMs: number): readonly string[] =>
    Array.from({ length: 150 }, (_, readings) => kindWith(3 + readings, laterMs));
  const [late, over] = [kindsWith(90), kindsWith(1_000)];
  expect(over.join(' ')).toMatch(/^(?:unknown )+(?:invalid ?)+$/);
  expect(late.lastIndexOf('unknown')).toBeLessThan(over.lastIndexOf('unknown'));
});

test('an anomaly that needs a case split is found among long chains, and each case is on the page', () => {
  const writers = ['w0=a w2=a', 'w0=b w3=b', 'w1=c w4=c', 'w1=d w5=d'];
  const readers = ['r0=a r4=c r5=d', 'r0=b r4=c r5=d', 'r1=c r2=a r3=b', 'r1=d r2=a r3=b'];
  const rows = followedBy(historyOf({ blindShare: 0.1, staleness: 0 }), [...writers, ...readers]);
  const verdict = check(rows, { consistency: 'serializable', explain: true, timeLimitMs: 400 });
  expect(verdict).toMatchObject({
    anomaly: expect.stringMatching(/^Long fork/),
    explanations: [{ transactions: { length: 8 } }],
  });
  expect(explanationForms(verdict.explanations ?? [])?.html.match(/Suppose that|this is a cycle/g)).toHaveLength(4);
});

test('a ring of write skews that needs hundreds of transactions is refuted', () => {
  const keys = [...Array(300).keys()];
  const ring = keys.map((key) => `r${key}=old w${(key + 1) % keys.length}=new`);
  const rows = followedBy([], [keys.map((key) => `w${key}=old`).join(' '), ...ring]);
  expect(check(rows, { consistency: 'serializable' })).toMatchObject({
    kind: 'invalid',
    details: { anomalyTypes: ['G2-item'] },
  });
  expect(check(rows.slice(0, -1), { consistency: 'serializable' }).kind).toBe('valid');
});

test('a search that has to stop is unknown, and names the strongest level that it proved', () => {
  const rows = historyOf({ level: 'prefix', clients: 300, blindShare: 1, staleness: 300, count: 2_000 });
  let neededMs = 0;
  expect(check(rows, { consistency: 'prefix', now: () => neededMs++ }).kind).toBe('valid');
  expect(check(rows, { consistency: 'prefix', timeLimitMs: neededMs - 10 })).toMatchObject({
    kind: 'unknown',
    reasons: [
      expect.stringContaining('The time limit was reached'),
      expect.stringMatching(/^The strongest level that was proved is read-/),
    ],
  });
});

test.each(['serializable', 'snapshot-isolation', 'causal'])(
  '%s: a reader that is stuck at one key costs few steps',
  (consistency) => {
    const rows = Array.from({ length: 3_000 }, (_, n): readonly TransactionRow[] => [
      { process: 0, type: 'ok', value: [['w', 'x', n]] },
      { process: 1, type: 'ok', value: [['w', 'y', n]] },
      {
        process: 2,
        type: 'ok',
        value: [
          ['r', 'x', 0],
          ['r', 'y', consistency === 'causal' ? 0 : n],
        ],
      },
    ]).flat();
    expect(check(rows, { consistency, timeLimitMs: 600 }).kind).toBe('valid');
  },
);

test.each(['read-committed', 'update-atomic', 'causal', 'prefix'])(
  '%s: a list must not lack the earlier append of a session',
  (consistency) => {
    const rows: readonly TransactionRow[] = [
      {
        process: 1,
        type: 'ok',
        value: [
          ['r', 'x', []],
          ['append', 'x', 1],
        ],
      },
      { process: 1, type: 'ok', value: [['append', 'x', 2]] },
      { process: 0, type: 'ok', value: [['r', 'x', [2]]] },
    ];
    expect(check(rows, { consistency, hasRealTime: false }).kind).toBe('invalid');
  },
);

test('an object may be read with its fields in another order', () => {
  const rows: readonly TransactionRow[] = [
    { process: 0, type: 'ok', value: [['w', 'x', { a: 1, b: 2 }]] },
    { process: 1, type: 'ok', value: [['r', 'x', { b: 2, a: 1 }]] },
  ];
  expect(check(rows, {}).kind).toBe('valid');
});
