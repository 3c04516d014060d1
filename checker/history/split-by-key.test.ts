import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { checkHistory } from '../check-history.ts';
import type { OperationTable } from './operation-table.ts';
import { readTable } from './read-table.ts';
import { canSplitByKey, splitByKey } from './split-by-key.ts';
import { TableBuilder } from './table-builder.ts';
import { operationOfRow } from './table-rows.ts';

type Row = readonly [f: string, input: unknown, output?: unknown];

function tableOf(...rows: readonly Row[]): OperationTable {
  const builder = new TableBuilder();
  for (const [f, input, output] of rows) {
    builder.invoke({ process: null, f, value: input });
    if (output !== undefined) builder.complete({ process: null, type: 'ok', f, value: output });
  }
  return builder.build();
}

test('a pair becomes the key and the value of its operation', () => {
  const table = tableOf(['write', ['x', 3], ['x', 3]], ['read', ['y', null], ['y', null]], ['cas', ['x', [3, 4]]]);
  expect(canSplitByKey(table)).toBe(true);
  const split = splitByKey(table, 'file');
  expect([0, 1, 2].map((row) => operationOfRow(split, row))).toMatchObject([
    { key: 'x', input: 3, output: 3 },
    { key: 'y', input: null, output: null },
    { key: 'x', input: [3, 4], output: undefined },
  ]);
  expect(split.values).toEqual([3, null, [3, 4]]);
});

test.each<[string, OperationTable]>([
  ['a read of nothing in particular', tableOf(['read', null, [1, 2]], ['write', [1, 2]])],
  ['a set of two elements', tableOf(['add', 1], ['read', [1, 2], [1, 2]], ['read', [1, 2], [1, 2]])],
  ['the two values of a cas', tableOf(['cas', [1, 2]])],
  [
    'micro-operations',
    tableOf([
      'txn',
      [
        ['r', 'x', null],
        ['w', 'y', 1],
      ],
    ]),
  ],
  ['a response that is a whole set', tableOf(['add', [0, 1], [0, 1]], ['read', [0, null], [1, 2, 3]])],
  ['nothing at all', tableOf()],
])('%s is not a key-value pair', (_what, table) => {
  expect(canSplitByKey(table)).toBe(false);
});

test.each([
  ['a value that is no pair', tableOf(['read', 7]), 'event 0, counted from 0: expected a pair'],
  [
    'a response about another key',
    tableOf(['read', ['x', null], ['y', 1]]),
    'event 1, counted from 0: expected a pair',
  ],
  [
    'a response without its key',
    tableOf(['read', ['x', null], 7]),
    'as response to read ["x",null], with the same key, found 7',
  ],
])('%s is rejected when pairs are required', (_what, table, message) => {
  expect(() => splitByKey(table, 'file')).toThrow(message);
});

test('registers whose reads name a key are independent, even if a response lacks its key', () => {
  expect(canSplitByKey(tableOf(['write', ['x', 1], ['x', 1]], ['read', ['x', null], null]))).toBe(true);
});

test('the response to a write may be empty or a success flag', () => {
  const split = splitByKey(tableOf(['write', ['x', 1], null], ['write', ['y', 2], true]), 'file');
  expect([0, 1].map((row) => operationOfRow(split, row).output)).toEqual([1, 2]);
});

describe('one operation without a pair', () => {
  const texts = {
    edn: (type: string, process: number, f: string, value: unknown) =>
      `{:process ${process}, :type :${type}, :f :${f}, :value ${ednOf(value)}}`,
    jsonl: (type: string, process: number, f: string, value: unknown) => JSON.stringify({ process, type, f, value }),
    log: (type: string, process: number, f: string, value: unknown) =>
      `INFO  jepsen.util - ${process}\t:${type}\t:${f}\t${ednOf(value)}`,
  };
  const ednOf = (value: unknown): string => JSON.stringify(value).replaceAll('null', 'nil').replaceAll(',', ' ');
  type Step = readonly [f: string, request: unknown, type: string | null, response?: unknown];
  const writes: readonly Step[] = [
    ['write', [1, 1], 'ok'],
    ['write', [1, 2], 'ok'],
    ['write', [2, 7], 'ok'],
  ];
  const reading = (value: number): Step => ['read', [1, null], 'ok', [1, value]];

  async function answer(format: keyof typeof texts, steps: readonly Step[]): Promise<string> {
    const lines = steps.flatMap(([f, request, type, response = request], process) => [
      texts[format]('invoke', process, f, request),
      ...(type === null ? [] : [texts[format](type, process, f, response)]),
    ]);
    return answerTo(format, lines);
  }

  async function answerTo(format: string, lines: readonly string[]): Promise<string> {
    const path = join(testFolder('pairs-'), `history.${format}`);
    writeFileSync(path, `${lines.join('\n')}\n`);
    try {
      return checkHistory((await readTable(path, { byKey: 'auto' })).table).kind;
    } catch (error) {
      return error instanceof Error ? error.message : '';
    }
  }

  describe.each(['edn', 'jsonl', 'log'] as const)('in %s', (format) => {
    test.each<[Step, RegExp]>([
      [['read', null, 'fail'], /^valid/],
      [['read', null, 'info'], /^valid/],
      [['read', null, null], /^valid/],
      [['read', null, 'ok', [1, 2]], /^valid/],
      [['read', null, 'ok', 2], /operation 5, a read by process 4 .*has no key/],
      [['read', null, 'ok'], /operation 5, a read by process 4 .*has no key/],
      [['write', null, 'fail'], /^valid/],
      [['write', null, 'info'], /^valid/],
      [['write', 5, null], /^valid/],
      [['write', 5, 'ok'], /operation 5, a write by process 4 .*has no key/],
      [['cas', null, 'fail'], /^valid/],
      [['cas', [2, 3], 'info'], /^valid/],
    ])('%j neither accuses the other keys nor hides their violation', async (bare, expected) => {
      expect(await answer(format, [...writes, reading(2), bare])).toMatch(expected);
      expect(await answer(format, [...writes, reading(1), bare])).toBe('invalid');
    });

    test('a write hides only the violations that it could explain', async () => {
      const write = (value: unknown): Step => ['write', value, 'info'];
      expect(await answer(format, [...writes, write(5), reading(1)])).toBe('invalid');
      for (const steps of [[write(1)], [write(null)], [write(5), ['cas', [1, [5, 1]], 'info'] as const]])
        expect(await answer(format, [...writes, ...steps, reading(1)])).toMatch(/operation 4, a write .*has no key/);
    });
  });

  test.each<[object, RegExp]>([
    [{ f: 'read', type: 'fail' }, /^valid/],
    [{ f: 'write', type: 'info' }, /^valid/],
    [{ f: 'write', type: 'ok', value: 5 }, /operation 4, a write .*has no key/],
    [{ f: 'read', type: 'ok' }, /operation 4, a read, asks for no key/],
  ])('among whole operations, %j does not accuse the others', async (bare, expected) => {
    const others = [
      ['write', 'a', 1],
      ['write', 'b', 7],
      ['read', 'a', 1],
    ].map(([f, ...value]) => ({ f, type: 'ok', value }));
    const lines = [...others, bare].map((one, at) =>
      JSON.stringify({ process: 0, value: null, ...one, start: 2 * at, end: 2 * at + 1 }),
    );
    expect(await answerTo('jsonl', lines)).toMatch(expected);
  });

  test('does not join independent locks', () => {
    const acquire = (key: string): Row => ['acquire', [key, null], [key, null]];
    expect(canSplitByKey(tableOf(acquire('a'), acquire('b'), ['release', null]))).toBe(true);
  });

  test('is refused if the history may as well be one register that holds pairs', async () => {
    expect(await answer('edn', [...writes, ['read', null, 'ok', [1, 2]]])).toMatch(/operation 4, a read.*--by-key/);
    expect(await answer('edn', [...writes, ['read', null, 'ok', [2, 7]]])).toBe('valid');
    expect(await answer('edn', [...writes, ['read', null, 'ok', [1, 1]]])).toBe('invalid');
  });
});
