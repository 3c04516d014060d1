import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { checkHistory, type HistoryCheckOptions, type HistoryVerdict } from '../check-history.ts';
import type { Op, OpType } from '../history/op.ts';
import { readTable } from '../history/read-table.ts';
import { logPlantings } from '../self-test/plant-log-violation.ts';

type Step = readonly [f: string, request: unknown, response: unknown, type?: OpType, process?: number, fields?: object];

const send = (value: string, offset: unknown, type: OpType = 'ok', process = 0): Step => [
  'send',
  value,
  offset,
  type,
  process,
];
const poll = (from: unknown, answer: unknown, process = 0): Step => ['poll', { from }, answer, 'ok', process];
const finalPoll = (from: number): Step => ['poll', { from, final: true }, []];
const commit = (offset: number, type: OpType = 'ok'): Step => ['commit', offset, offset, type];
const committed = (offset: number | null): Step => ['committed', null, offset];
const [a, b, c] = [
  [1, 'a'],
  [4, 'b'],
  [9, 'c'],
];
const sent = [send('a', 1), send('b', 4), send('c', 9)];
const all = [...sent, poll(0, [a, b, c])];

function opsOf(steps: readonly Step[]): readonly Op[] {
  return steps
    .flatMap(([f, request, response, type = 'ok', process = 0, fields]) => [
      { process, type: 'invoke' as const, f, value: request, ...fields },
      { process, type, f, value: type === 'ok' ? response : (response ?? request), ...fields },
    ])
    .map((op, index) => ({ ...op, key: 'k', node: `n${op.process + 1}`, index, timeNs: index }));
}

function verdictOf(steps: readonly Step[], options: HistoryCheckOptions = {}): HistoryVerdict {
  return checkHistory(opsOf(steps), { explain: true, ...options });
}

test.each<readonly [string, readonly Step[]]>([
  ['gaps in offsets', all],
  ['polls that lag', [...sent, poll(0, []), poll(0, [a]), poll(2, null), poll(2, [b, c])]],
  ['a client that polls again from the start', [...all, poll(0, [a, b])]],
  [
    'unanswered sends that arrive or not',
    [send('a', null, 'info'), send('x', null, 'info'), send('b', 4), poll(0, [a, b])],
  ],
  [
    'an unanswered send that arrives after a final poll',
    [send('a', 1), send('b', null, 'info'), finalPoll(2), poll(0, [a, b])],
  ],
  ['a send that is repeated after a failure', [send('a', null, 'fail'), ...all]],
  ['sends of two clients against real time', [send('b', 4), send('a', 1, 'ok', 1), poll(0, [a, b])]],
  ['a start that was deleted', [...sent, poll(0, { start: 4 }), poll(4, [b, c])]],
  [
    'ids of Redis',
    [
      send('a', '9-9'),
      send('b', '9-10'),
      send('c', '10-0'),
      poll(0, [['9-9', 'a']]),
      poll('9-10', [
        ['9-10', 'b'],
        ['10-0', 'c'],
      ]),
    ],
  ],
  ['offsets of 64 bits', [send('a', '9007199254740993'), poll('7', [['9007199254740993', 'a']])]],
  [
    'offsets that are spelled in several ways',
    [send('a', '01'), send('b', 4), poll('00', [a, ['004', 'b']]), ['commit', '004', '004'], committed(4)],
  ],
  [
    'a message at the start that a poll has named',
    [send('a', 1), poll(0, [a]), poll(2, { start: 4 }), send('b', 4), poll(4, [b])],
  ],
  ['0 or -1 before the first commit', [...all, committed(0), committed(-1), committed(null)]],
  ['a commit of a lower offset', [...all, commit(9), commit(4), committed(4)]],
  ['a lower commit that is ignored', [...all, commit(9), commit(4), committed(9)]],
  ['an unanswered commit that arrives late', [...all, commit(1, 'info'), commit(9), committed(9), committed(1)]],
])('accepts %s', (_what, steps) => {
  expect(verdictOf(steps)).toMatchObject({ kind: 'valid', model: 'log' });
});

test.each<readonly [string, string, readonly Step[]]>([
  [
    'offset-conflict',
    'Two messages at one offset on n2: in k, the message "a" was acknowledged on n1 at offset 1, but the message "b" was acknowledged on n2 at offset 1.',
    [send('a', 1), send('b', 1, 'ok', 1)],
  ],
  ['failed-send', 'although its send failed', [send('a', null, 'fail'), poll(0, [a])]],
  [
    'duplicate',
    'at offset 1, and the message "a" was polled on n1 at offset 2',
    [send('a', 1), poll(0, [a, [2, 'a']])],
  ],
  ['duplicate', 'one poll returned "a" at offset 1 twice', [...sent, poll(0, [a, a, b, c])]],
  [
    'duplicate',
    'had reached offset 5, and its poll returned "b" at offset 4 again',
    [...sent, poll(0, [a, b]), poll(5, [b, c])],
  ],
  ['reordered', 'a poll returned "b" at offset 4 after offset 9', [...sent, poll(0, [a, c, b])]],
  ['reordered', 'a poll from offset 5 returned "b"', [...all, poll(5, [b, c], 1)]],
  [
    'reordered',
    'sent "b" and got offset 4, and then sent "a" and got offset 1',
    [send('b', 4), send('a', 1), poll(0, [a, b])],
  ],
  ['duplicate', 'one poll returned "a" at offset 01 twice', [send('a', 1), poll(0, [a, ['01', 'a']])]],
  [
    'below-start',
    'a poll said that all messages before offset 9 were deleted, but the message "b" was acknowledged on n1 at offset 4, and its send began later',
    [send('a', 1), poll(0, [a]), poll(2, { start: 9 }), poll(2, { start: 3 }), send('b', 4)],
  ],
  ['below-start', '"b" was polled', [poll(0, { start: 9 }), send('b', null, 'info'), poll(0, [b], 1)]],
  ['lost', 'from offset 5 returned nothing', [...all, ['poll', { from: 5, final: true }, { start: 5 }]]],
  ['skipped', 'a later poll returned it', [...sent, poll(0, [a, c]), poll(2, [b])]],
  ['skipped', 'an earlier poll returned it', [...all, poll(2, [c])]],
  ['skipped', '"b" was polled', [send('a', 1), send('b', null, 'info'), send('c', 9), poll(0, [a, c]), poll(2, [b])]],
  [
    'lost',
    'Lost message on n1: in k, a poll from offset 0 passed over offset 1 and returned offset 4, although the message "a" was acknowledged on n1 at offset 1; no poll returned it.',
    [...sent, poll(0, [b, c])],
  ],
  ['lost', 'only earlier polls returned it', [...all, poll(0, [a, c]), poll(0, [a, c], 1)]],
  ['lost', 'the final poll from offset 5 returned nothing', [...all, finalPoll(5)]],
  ['unseen', 'the final poll from offset 5 returned nothing', [...sent, poll(0, [a, b]), finalPoll(5)]],
  [
    'commit-regression',
    'was 4, although 9 had been committed on n1 before',
    [...all, commit(4), commit(9), committed(4)],
  ],
  [
    'commit-regression',
    'was missing, although 9 had been read',
    [...all, commit(9, 'info'), committed(9), committed(null)],
  ],
  ['unsent-commit', 'was 9, although no client had committed it', [...all, commit(9, 'fail'), committed(9)]],
  ['unsent', 'although no client sent it', [...all, poll(10, [[10, 'x']])]],
  ['unsent', 'although no client had sent it yet', [poll(0, [a]), send('a', 1)]],
])('finds %s: %s', (code, sentence, steps) => {
  const verdict = verdictOf(steps);
  expect(verdict).toMatchObject({ kind: 'invalid', code, details: { anomalies: [{ code }] } });
  expect(verdict.anomaly).toContain(sentence);
});

test.each<readonly [string, readonly Step[]]>([
  [
    'The final polls did not finish',
    [...sent, poll(0, [a, b]), poll(5, []), ['poll', { from: 5, final: true }, null, 'fail']],
  ],
  ['The final polls did not finish', [...sent, poll(2, [b, c])]],
  ['Most messages were deleted', [...sent, poll(0, { start: 10 })]],
  ['No send succeeded', [send('a', null, 'info'), poll(0, [])]],
  ['no read of them succeeded', [...all, commit(9)]],
])('is unknown: %s', (reason, steps) => {
  expect(verdictOf(steps)).toMatchObject({
    kind: 'unknown',
    reasons: [
      expect.stringContaining(reason),
      expect.anything(),
      ...(reason.includes('deleted') ? [expect.anything()] : []),
    ],
  });
});

test('a loss comes before the skips of a log that has split in two', () => {
  const split = [poll(0, [a, c]), poll(0, [a, b], 1), poll(0, [c])];
  expect(verdictOf([send('x', 0), ...sent, ...split])).toMatchObject({
    details: { anomalies: [{ code: 'lost' }, { code: 'skipped' }] },
  });
});

test('at-least-once allows duplicates, and nothing else', () => {
  const kindOf = (...steps: readonly Step[]): string =>
    verdictOf([...sent, ...steps], { delivery: 'at-least-once' }).kind;
  expect(kindOf(poll(0, [a, [2, 'a'], b, b]), poll(5, [b, c]))).toBe('valid');
  expect(kindOf(poll(0, [a, c, b]))).toBe('invalid');
  expect(kindOf(poll(0, [a, a, c]))).toBe('invalid');
  const last = (answer: unknown): Step => ['poll', { from: 5, final: true }, answer];
  expect(kindOf(poll(0, [a, b, c]), last([b, c]))).toBe('valid');
  expect(kindOf(poll(0, [a, b, c]), last([b]))).toBe('invalid');
});

test.each<readonly [string, readonly Step[]]>([
  ['a send to return its offset', [send('a', 'done')]],
  ['a list of [OFFSET,VALUE]', [send('a', 1), poll(0, ['a'])]],
  ['a poll of {"from":OFFSET}', [send('a', 1), ['poll', 0, [a]]]],
  ['send, poll, commit or committed', [...all, ['trim', 4, 4]]],
  ['needs unique values', [send('a', 1), send('a', 2)]],
])('refuses a history without %s', (message, steps) => {
  expect(() => verdictOf(steps)).toThrow(message);
});

test.each(logPlantings)('names the planted $code', ({ code, plant }) => {
  const planting = plant(opsOf([...all, commit(9), committed(9)]), () => 0);
  expect(planting.kind === 'planted' && checkHistory(planting.ops).code).toBe(code);
});

describe('a history of Jepsen', () => {
  const sends = [a, b, c].map(
    ([offset, value]): Step => ['send', [['send', 7, value]], [['send', 7, [offset, value]]], 'ok', 9],
  );
  const polled = (messages: readonly unknown[], process = 0, type: OpType = 'ok', fields = {}): Step => [
    'poll',
    [['poll']],
    [['poll', messages.length === 0 ? {} : { 7: messages }]],
    type,
    process,
    fields,
  ];
  const assign = (keys: readonly unknown[] = [7], f = 'assign'): Step => [f, keys, keys];
  const seek = (isAsked: boolean): Step => ['assign', [7], [7], 'ok', 0, { 'seek-to-beginning?': isAsked }];
  const withoutResult: Step = ['poll', [['poll']], [['poll']]];
  const rebalanced = (key: number): object => ({ 'rebalance-log': [{ type: 'revoked', keys: [key] }] });
  const sendOfD = (type: OpType): Step => ['send', [['send', 7, 'd']], [['send', 7, 'd']], type, 9];
  const crash: Step = ['crash', null, null, 'info'];
  const check = (steps: readonly Step[]): HistoryVerdict =>
    checkHistory(opsOf(steps).map(({ key: _key, ...op }) => op));
  const other = polled([a, b, c], 1);

  test.each<readonly [string, string, readonly Step[]]>([
    ['valid', 'polls in a row', [assign(), polled([a]), polled([]), polled([b, c])]],
    ['valid', 'a consumer that begins in the middle', [other, assign(), polled([c])]],
    ['valid', 'a new consumer after a crash', [other, polled([a, b]), crash, polled([a])]],
    ['valid', 'a seek', [other, polled([a, b]), seek(true), polled([a])]],
    ['duplicate', 'a step back after an assign', [other, polled([a, b]), assign([7, 8]), polled([a])]],
    ['duplicate', 'a seek that is not asked for', [other, polled([a, b]), seek(false), polled([a])]],
    ['valid', 'offsets that only the sends have', [polled([[null, 'a'], b]), polled([[null, 'c']])]],
    ['skipped', 'a jump without offsets', [other, polled([[null, 'a']]), polled([[null, 'c']])]],
    ['valid', 'an offset that nobody has', [sendOfD('ok'), polled([a, b, c, [null, 'd']])]],
    ['failed-send', 'a failed send that has no offset', [sendOfD('fail'), polled([a, b, c, [null, 'd']])]],
    ['reordered', 'an unanswered send that lands before earlier ones', [sendOfD('info'), polled([a, [2, 'd'], b, c])]],
    ['valid', 'a failed poll that is repeated', [polled([a]), polled([b], 0, 'fail'), polled([b, c])]],
    ['skipped', 'a jump in a failed poll', [other, polled([a]), polled([c], 0, 'fail')]],
    ['offset-conflict', 'another message in an unanswered poll', [other, polled([[1, 'b']], 0, 'info')]],
    ['unknown', 'a message that only a failed poll has', [polled([a, b]), polled([c], 0, 'fail')]],
    ['valid', 'a jump in a rebalance', [other, polled([a, c], 0, 'ok', rebalanced(7))]],
    ['skipped', 'a jump in the rebalance of another log', [other, polled([a, c], 0, 'ok', rebalanced(8))]],
    ['valid', 'a poll without a result between', [other, polled([a]), withoutResult, polled([c])]],
    ['unknown', 'a final poll without a result', [polled([b], 1), assign(), withoutResult]],
    ['unknown', 'an empty poll after one without a result', [assign(), withoutResult, polled([])]],
    ['unknown', 'final polls of a key of another type', [polled([a, b], 1), assign(['7']), polled([])]],
    ['valid', 'a log that is given up between', [other, polled([a]), assign([8]), assign(), polled([c])]],
    ['valid', 'a group that moves the log', [other, assign([7], 'subscribe'), polled([a]), polled([c]), polled([a])]],
    ['skipped', 'a jump', [other, polled([a]), assign(), polled([c])]],
    ['duplicate', 'a step back', [other, polled([a, b]), polled([b])]],
    ['lost', 'a message before the polled ones', [polled([b, c])]],
    ['unseen', 'final polls that find nothing', [crash, assign(), polled([a, b]), polled([])]],
    ['unknown', 'final polls that are cut off', [assign(), polled([a, b])]],
    ['unknown', 'final polls that fail', [assign(), polled([a]), polled([]), ['poll', [['poll']], null, 'fail']]],
  ])('is %s with %s', (expected, _what, steps) => {
    const { kind, code = kind, model } = check([...sends, ...steps]);
    expect({ code, model }).toEqual({ code: expected, model: 'log' });
  });

  test('is read from EDN, with its further fields', async () => {
    const folder = testFolder('ballotproof-log-');
    const lines = [
      [':send', '[[:send 900 1]]', '[[:send 900 [0 1]]]'],
      [':send', '[[:send 900 2]]', '[[:send 900 [3 2]]]'],
      [':assign', '(900) :seek-to-beginning? true', '(900) :rebalance-log [{:keys [900]}]'],
      [':poll', '[[:poll]] :poll-ms 1000', '[[:poll {900 [[3 2]], 1 []}]]'],
    ].map(
      ([f, asked, answer]) =>
        `{:process 0 :type :invoke :f ${f} :value ${asked}}\n{:process 0 :type :ok :f ${f} :value ${answer}}\n`,
    );
    writeFileSync(join(folder, 'history.edn'), lines.join(''));
    const { table } = await readTable(join(folder, 'history.edn'), { byKey: 'auto' });
    expect(checkHistory(table)).toMatchObject({ code: 'lost', details: { anomalies: [{ key: 900, ops: [0, 6] }] } });
  });

  test("is read from history.txt if Maelstrom's history.edn lacks the results of the final polls", async () => {
    const folder = testFolder('ballotproof-log-');
    const events = (result: string): readonly (readonly string[])[] => [
      [':invoke', ':send', '[[:send "k" 1]]'],
      [':ok', ':send', '[[:send "k" [0 1]]]'],
      [':invoke', ':poll', '[[:poll]]'],
      [':ok', ':poll', result],
    ];
    const edn = events('[[:poll]]').map(
      ([type, f, value]) => `{:type ${type}, :process 0, :f ${f}, :value ${value}}\n`,
    );
    const text = events('[[:poll {"k" [[0 1]]}]]').map((event) => `0\t${event.join('\t')}\n`);
    const verdict = async (): Promise<HistoryVerdict> => checkHistory((await readTable(folder)).table);
    writeFileSync(join(folder, 'history.edn'), edn.join(''));
    expect(await verdict()).toMatchObject({ reasons: [expect.stringContaining('history.txt'), expect.anything()] });
    writeFileSync(join(folder, 'history.txt'), text.join(''));
    expect((await verdict()).kind).toBe('valid');
  });

  test('is refused if two keys differ only in their type', () => {
    expect(() => check([...sends, ['send', [['send', '7', 'd']], null, 'info']])).toThrow('all keys with one type');
  });

  test('is refused if it has a transaction', () => {
    expect(() => check([...sends, ['txn', [['send', 7, 'd'], ['poll']], null, 'info']])).toThrow(
      'op 6 is a transaction of 2 sends and polls',
    );
  });
});
