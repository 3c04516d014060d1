import { expect, test } from 'vitest';
import { checkHistory, type HistoryCheckOptions, type HistoryVerdict } from './check-history.ts';
import type { OpType } from './history/op.ts';
import { plainCheckerNames } from './plain/named-plain-checkers.ts';

type Done = readonly [f: string, input: unknown, output?: unknown, type?: OpType];

/** Checks operations that follow each other. */
function verdictOf(model: string, operations: readonly Done[], options: HistoryCheckOptions = {}): HistoryVerdict {
  const events = operations.flatMap(([f, input, output = input, type = 'ok']) => [
    { process: 0, type: 'invoke', f, value: input },
    { process: 0, type, f, value: output },
  ]);
  return checkHistory(events, { model, explain: true, ...options });
}

const read = (output: unknown): Done => ['read', null, output];
const failed = (f: string, input: unknown = null): Done => [f, input, input, 'fail'];

test.each(plainCheckerNames.filter((name) => name !== 'watch'))('%s refuses an unknown operation', (model) => {
  expect(() => verdictOf(model, [['peek', null, 3]])).toThrow('found peek');
});

test.each<[string, Done]>([
  ['jepsen-counter', read([1])],
  ['jepsen-counter', ['add', 'many']],
  ['jepsen-set', read(3)],
  ['set-full', read({ a: 1 })],
  ['total-queue', ['drain', null, 3]],
  ['jepsen-unique-ids', ['generate', null]],
  ['unique-ids', ['generate', null]],
  ['comments', read('text')],
  ['sequential', read(['key', ['b', null]])],
  ['monotonic', read({ x: '3' })],
  ['sessions', ['increment', null]],
  [
    'long-fork',
    [
      'txn',
      [
        ['r', 'x', 1],
        ['w', 'y', 1],
      ],
    ],
  ],
  ['set', ['contains', 4]],
])('%s refuses %j', (model, operation) => {
  expect(() => verdictOf(model, [operation])).toThrow(`the ${model} model expects`);
});

test.each<[string, readonly Done[]]>([
  ['jepsen-counter', [['add', 4], read(null)]],
  ['monotonic', [read({ x: 4 }), read(null)]],
  ['sessions', [['increment', null, 4], read(null)]],
  ['set', [['add', 4], read([4, 4])]],
  ['set-full', [['add', 4], read([4, 5])]],
  ['set-full', [['add', 4], ['add', 5], ['add', 4, 4, 'info'], read([5])]],
  ['set-linearizable', [read([4]), ['add', 4]]],
])('%s checks every result of %j', (model, operations) => {
  expect(verdictOf(model, operations).kind).toBe('invalid');
});

test.each<[string, readonly Done[]]>([
  ['jepsen-set', [failed('add', 4), read([4])]],
  ['set-full', [failed('add', 4), read([4])]],
  ['total-queue', [failed('enqueue', 4), ['dequeue', null, 4]]],
])('%s says that a failed operation took effect', (model, operations) => {
  const evidence = expect.arrayContaining([expect.stringContaining('A failed write was read')]);
  expect(verdictOf(model, operations)).toMatchObject({ kind: 'invalid', evidence });
});

test.each<[string, boolean, readonly Done[]]>([
  ['register', false, [['write', 4], ['write', 5], failed('write', 4), read(4)]],
  ['register', false, [['write', 4], ['write', 5], failed('cas', [7, 4]), ['cas', [4, 6]]]],
  ['register', false, [['write', 5], failed('cas', [4, 4]), read(4)]],
  ['register', true, [['write', 5], failed('write', 4), read(4), ['write', 4]]],
  ['fifo-queue', false, [['enqueue', 3], ['enqueue', 4], failed('enqueue', 4), ['dequeue', null, 4]]],
  [
    'key-value',
    false,
    [['append', 'ab'], ['append', 'c'], failed('append', 'b'), ['append', 'd'], ['get', null, 'abc']],
  ],
  ['key-value', true, [['append', 'ab'], failed('append', 'b'), ['append', 'c'], ['get', null, 'abbc']]],
])('%s blames a failed write only if no other write explains the value: %s, %j', (model, isBlamed, operations) => {
  const verdict = verdictOf(model, operations);
  expect([verdict.kind, JSON.stringify(verdict).includes('A failed write was read')]).toEqual(['invalid', isBlamed]);
});

test.each<[string, readonly Done[]]>([
  ['register', [['write', 4], failed('read')]],
  ['key-value', [['put', 'a'], failed('get')]],
  ['counter', [['add', 4], failed('read')]],
  ['jepsen-counter', [['add', 4]]],
  [
    'fifo-queue',
    [
      ['enqueue', 4],
      ['dequeue', null, null, 'info'],
    ],
  ],
  ['set', [['add', 4], failed('contains', 4)]],
  ['total-queue', [['drain', null, []]]],
  ['list-append', [['txn', [['append', 'x', 4]]], failed('txn', [['r', 'x', null]])]],
])('%s is unknown if nothing was read', (model, operations) => {
  expect(verdictOf(model, operations).kind).toBe('unknown');
});

test.each<[string, readonly Done[]]>([
  ['register', [['put', 4], ['delete', null, 4], read(null)]],
  ['register', [['put', 4], ['delete', null, false], read(null)]],
  ['register', [['cas', [null, 4], 9]]],
  ['counter', [['increment', null, 7], read(1)]],
  ['fenced-lock', [['acquire', null, 'seven']]],
])('%s is not valid with a result that it does not check, unless that is asked for: %j', (model, operations) => {
  expect(() => verdictOf(model, operations)).toThrow('--ignore-results');
  expect(verdictOf(model, operations, { ignoreResults: true })).toMatchObject({
    kind: 'valid',
    evidence: expect.arrayContaining([expect.stringContaining('does not check the result')]),
  });
});

test('the old value in the record of a whole write is not dropped, and an acknowledgement is no result', () => {
  const history = (result: unknown): readonly object[] => [
    { op: 'put', input: 4, output: result, start: 1, end: 2 },
    { op: 'get', output: 4, start: 3, end: 4 },
  ];
  expect(() => checkHistory(history(9))).toThrow('does not check the result of put at record 0');
  expect(checkHistory(history('OK')).kind).toBe('valid');
});

test.each([{ output: { value: 4 } }, { found: true }, { prev_value: 4 }])('a delete with %j is refused', (result) => {
  const put = { op: 'put', value: 4, start: 1, end: 2 };
  expect(() => checkHistory([put, { op: 'delete', ...result, start: 3, end: 4 }])).toThrow('does not check the result');
});

test('a history of writes alone is valid, and the verdict says how little that means', () => {
  expect(verdictOf('register', [['write', 4]])).toMatchObject({
    kind: 'valid',
    evidence: expect.arrayContaining([expect.stringContaining('weak evidence')]),
  });
});

test('jepsen-set says that it checks only the last read', () => {
  expect(verdictOf('jepsen-set', [['add', 4], read([]), read([4])])).toMatchObject({
    evidence: expect.arrayContaining([expect.stringContaining('Only the last of 2 reads')]),
  });
});

test('a transaction that reads its own later write is named before the lost update that follows from it', () => {
  const update = (written: number): Done => [
    'txn',
    [
      ['r', 'x', null],
      ['w', 'x', written],
    ],
    [
      ['r', 'x', 1],
      ['w', 'x', written],
    ],
  ];
  expect(verdictOf('rw-register', [update(1), update(2)]).anomaly).toMatch(/^Read from the future/);
});
