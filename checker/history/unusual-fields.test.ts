import { describe, expect, test } from 'vitest';
import { checkHistory, type HistoryCheckOptions } from '../check-history.ts';
import { checkInWorker } from '../check-in-worker.ts';
import { HistoryError } from './history-error.ts';

/* Histories from hand-written recorders. Each gets the right verdict, or a refusal with the option that leads to it. */

type Json = Record<string, unknown>;

/** Whole operations, one after the other. */
const inTurn = (...records: readonly Json[]): readonly Json[] =>
  records.map((record, at) => ({ client: at, start: 10 * at, end: 10 * at + 5, ...record }));
const write = (value: unknown, rest: Json = {}): Json => ({ op: 'write', value, ...rest });
const read = (value: unknown, rest: Json = {}): Json => ({ op: 'read', value, ...rest });
/** The two events of an operation. */
const events = (process: number, f: string, call: Json, end: Json): readonly Json[] => [
  { process, type: 'invoke', f, ...call },
  { process, type: 'ok', f, ...end },
];

/** The verdict, or the message of the refusal. */
function answer(records: readonly object[], options?: HistoryCheckOptions): string {
  try {
    return checkHistory(records, options).kind;
  } catch (error) {
    if (error instanceof HistoryError) return error.message;
    throw error;
  }
}

describe('outcomes', () => {
  /** The verdicts if the second write is seen, and if it is not. */
  const verdicts = (good: Json, second: Json, options?: HistoryCheckOptions): readonly string[] =>
    [2, 1].map((seen) => answer(inTurn(write(1, good), write(2, second), read(seen, good)), options));
  const asksFor = (option: string): unknown => expect.stringContaining(option);

  test.each<[Json, Json, readonly unknown[]]>([
    [{ Outcome: 'Success' }, { Outcome: 'Success' }, ['valid', 'invalid']],
    [{ state: 'OK' }, { state: 'ABORTED' }, ['invalid', 'valid']],
    [{ result: 'ok' }, { result: 'timed_out' }, ['valid', 'valid']],
    [{ reply: { code: 200 } }, { reply: { code: 202 } }, ['valid', 'valid']],
    [{ err: null }, { err: 'rpc error: context deadline exceeded' }, ['valid', 'valid']],
    [{}, { end: 2n ** 63n - 1n }, ['valid', 'valid']],
    [{ status: 'ok' }, { status: 'fail', end: null }, ['invalid', 'valid']],
    [{ success: true }, { success: false }, [asksFor('--outcomes false=fail'), 'valid']],
    [{}, { error: {} }, [asksFor("--outcomes '*=info'"), 'valid']],
    [{ status: 'ok' }, { status: 'shrug' }, [asksFor('--outcomes shrug=ok'), asksFor('--outcomes shrug=ok')]],
    [{ acked: true }, {}, [asksFor('--outcomes none=ok'), asksFor('--outcomes none=ok')]],
    [{ fate: 'fine' }, { fate: 'doomed' }, [asksFor('--fields outcome=fate'), asksFor('--ignore-fields fate')]],
  ])('%o and %o', (good, second, expected) => {
    expect(verdicts(good, second)).toEqual(expected);
  });

  test('the options of a refusal lead to a verdict', () => {
    const mapping = { fields: { outcome: 'fate' }, outcomes: { fine: 'ok', doomed: 'fail' } } as const;
    expect(verdicts({ fate: 'fine' }, { fate: 'doomed' }, mapping)).toEqual(['invalid', 'valid']);
    expect(verdicts({ fate: 'fine' }, { fate: 'doomed' }, { ignoreFields: ['fate'] })).toEqual(['valid', 'invalid']);
    expect(verdicts({ acked: true }, {}, { outcomes: { none: 'info' } })).toEqual(['valid', 'valid']);
    expect(verdicts({}, { error: 'disk, full' }, { outcomes: { '*': 'fail' } })).toEqual(['invalid', 'valid']);
    expect(answer(inTurn(write(1)), { fields: { outcome: 'fat' } })).toContain('no record has the field "fat"');
  });

  test('a violation that no meaning of an unknown word excuses is reported', () => {
    const ok = { status: 'ok' };
    expect(answer(inTurn(write(1, ok), write(2, ok), read(1, ok), write(3, { status: 'shrug' })))).toBe('invalid');
  });

  test('a cas that answers false had no effect', () => {
    const whole = inTurn(write(1), { op: 'cas', from: 7, to: 8, result: false }, read(1));
    const paired = [
      ...events(0, 'write', { value: 1 }, {}),
      ...events(0, 'cas', { value: [7, 8] }, { value: false }),
      ...events(0, 'read', {}, { value: 1 }),
    ];
    expect([answer(whole), answer(paired)]).toEqual(['valid', 'valid']);
  });

  test('a flag that only a cas sets is false in all other answers', () => {
    const history = inTurn(write(1, { ok: false }), { op: 'cas', value: [7, 8], ok: false }, read(1, { ok: false }));
    expect(answer(history)).toContain('--outcomes false=');
    expect(answer(history, { outcomes: { false: 'ok' } })).toBe('valid');
  });

  test('a key that was not found is an answer', () => {
    const get = { op: 'get', key: 'a', value: '', err: 'ErrNoKey' };
    const put = { op: 'put', key: 'a', value: 'x', err: 'OK' };
    expect([answer(inTurn(get, put)), answer(inTurn(put, get))]).toEqual(['valid', 'invalid']);
  });

  test('an event type that is not known is refused, also in a worker', async () => {
    const history = events(0, 'write', { value: 1 }, { type: 'shrug' });
    expect(answer(history)).toContain('record 1, counted from 0: expected "type"');
    await expect(checkInWorker(history)).rejects.toThrow('--outcomes shrug=invoke');
    await expect(checkInWorker(inTurn(write(1, { ok: false }), read(1)))).rejects.toThrow('--outcomes false=fail');
  });
});

describe('values and keys', () => {
  test.each<[string, readonly Json[], HistoryCheckOptions]>([
    ['value=text', inTurn({ op: 'write', text: 1 }, { op: 'read', text: 2 }), { fields: { value: 'text' } }],
    ['output=got', inTurn(write(1), { op: 'read', got: 2 }), { fields: { output: 'got' } }],
    ['output=got', inTurn(read(null, { got: 2 })), { fields: { output: 'got' } }],
    ['key=cell', inTurn(write(1, { cell: 'x' }), read(1, { cell: 'y' })), { fields: { key: 'cell' } }],
  ])('a violation in an ignored field is refused with --fields %s', (option, records, mapping) => {
    expect([answer(records), answer(records, mapping)]).toEqual([
      expect.stringContaining(`--fields ${option}`),
      'invalid',
    ]);
  });

  test('a lock needs no values', () => {
    expect(answer(inTurn({ op: 'acquire' }, { op: 'acquire' }))).toBe('invalid');
  });

  test('whole transactions have their answer in the output', () => {
    const txn = (input: unknown, output: unknown): Json => ({ op: 'txn', input, output });
    const appended = txn([['append', 'x', 1]], [['append', 'x', 1]]);
    const seen = (list: unknown): string => answer(inTurn(appended, txn([['r', 'x', null]], [['r', 'x', list]])));
    expect([seen([1]), seen([1, 1])]).toEqual(['valid', 'invalid']);
  });

  test.each<[string, string, unknown, unknown]>([
    ['key-value', 'put', 'x', null],
    ['key-value', 'PUT', 'x', ''],
    ['register', 'put', 7, null],
    ['register', 'set', 'x', ''],
  ])('a store with delete is checked as %s: %s %j', (model, put, value, nothing) => {
    const history = (seen: unknown): readonly Json[] =>
      inTurn({ op: put, key: 'a', value }, { op: 'delete', key: 'a' }, { op: 'get', key: 'a', value: seen });
    expect(checkHistory(history(nothing))).toMatchObject({ kind: 'valid', model });
    expect(checkHistory(history(value))).toMatchObject({ kind: 'invalid', model });
  });

  test('0 is not taken for a value if it may stand for a missing key', () => {
    expect(() => checkHistory(inTurn({ op: 'get', value: 0 }, { op: 'put', value: 4 }))).toThrow(
      '0 is read but never written',
    );
  });

  test('offer and poll are a queue', () => {
    const history = inTurn({ op: 'offer', value: 1 }, { op: 'offer', value: 2 }, { op: 'poll', value: 2 });
    expect(checkHistory(history)).toMatchObject({ kind: 'invalid', model: 'fifo-queue' });
  });
});

describe('times', () => {
  const joined = (name: string, readAt: number): readonly Json[] => [
    ...events(0, 'write', { value: 1, [name]: 10 }, { [name]: 20 }),
    ...events(0, 'write', { value: 2, [name]: 50 }, { [name]: 60 }),
    ...events(1, 'read', { [name]: readAt }, { value: 1, [name]: readAt + 1 }),
  ];

  test('lines that are out of order are refused only if that changes the verdict', () => {
    expect(answer(joined('ts', 30))).toContain('time runs backwards in "ts"');
    expect(answer(joined('ts', 30), { order: 'time' })).toBe('valid');
    expect(answer(joined('ts', 30), { order: 'lines' })).toBe('invalid');
    expect(answer(joined('ts', 2))).toBe('invalid');
    expect(answer(joined('moment', 30))).toContain('--fields time=moment');
  });

  test.each<[Json, Json]>([
    [
      { start: 1e-7, end: 2e-7 },
      { start: 3e-7, end: 1 },
    ],
    [
      { begin_ms: 1, end_us: 1500 },
      { begin_ms: 2, end_us: 2500 },
    ],
    [
      { call: 1, ret: 2 },
      { call: 3, ret: 4 },
    ],
    [
      { StartedAt: '2024-05-01 12:00:00.1 +0200 CEST', FinishedAt: '2024-05-01 12:00:00.2 +0200 CEST' },
      { StartedAt: '2024-05-01T10:00:01Z', FinishedAt: '2024-05-01T10:00:02Z' },
    ],
  ])('%j ends before %j begins', (first, second) => {
    expect(answer([read(null, second), write(1, first)])).toBe('invalid');
    expect(answer([read(null, first), write(1, second)])).toBe('valid');
  });

  test('operations without any end are refused', () => {
    expect(answer([write(1, { start: 1, latency: 2 })])).toContain('--fields start=NAME,end=NAME');
  });
});

test('harmless fields do not stop a check, also if no field holds the outcome', () => {
  const extra = (at: number): Json => ({
    node: `n${at % 2}`,
    latency_us: at * 7,
    id: at,
    requestId: `r${at}`,
    raftTerm: at >> 1,
    load: at + 0.5,
    ...(at === 2 && { comment: 'after a timeout' }),
  });
  const history = (seen: unknown): readonly Json[] =>
    inTurn(write(1, extra(0)), write(2, extra(1)), read(seen, extra(2)));
  expect([2, 1, null].map((seen) => answer(history(seen)))).toEqual(['valid', 'invalid', 'invalid']);
});

test.each<[string, Json, Json]>([
  ['register', write(8), read(8)],
  ['key-value', { op: 'append', value: 'b' }, { op: 'get', value: 'b' }],
  ['fifo-queue', { op: 'enqueue', value: 8 }, { op: 'dequeue', value: 8 }],
  ['set', { op: 'add', value: 8 }, read([8])],
])('a failed write that was read is named: %s', (model, failed, seen) => {
  const verdict = checkHistory(inTurn({ ...failed, status: 'fail' }, { ...seen, status: 'ok' }), {
    model,
    explain: true,
  });
  const named = new RegExp(`failed write was read: ${String(failed['op'])} \\S+ by process 0.*timeout`);
  expect(verdict).toMatchObject({ kind: 'invalid', evidence: expect.arrayContaining([expect.stringMatching(named)]) });
});
