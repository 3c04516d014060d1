import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { generateRegisters } from '../../testing/generate-registers.ts';
import { faultyOperations, respelled, seededRandom } from '../../testing/respelled-history.ts';
import type { Mapping } from '../fields/mapping.ts';
import { HistoryError } from '../history-error.ts';
import { readTable } from '../read-table.ts';
import { opsOfTable } from '../table-rows.ts';
import { RepeatedLines } from './repeated-lines.ts';

const directory = suiteFolder('repeated-lines-');
const path = join(directory, 'history.jsonl');
afterEach(() => vi.restoreAllMocks());

/** Everything that the reader says about the file, with the other readings of each doubt. */
async function reading(mapping: Mapping): Promise<unknown> {
  try {
    return await readTable(path, mapping);
  } catch (error) {
    if (error instanceof HistoryError) return `${error.code} ${error.line} ${error.message}`;
    throw error;
  }
}

/** Expects the same result with and without patterns. Returns how many lines matched one. */
async function expectSameReading(text: string, mapping: Mapping = {}): Promise<number> {
  rmSync(path, { force: true }); // On ext4, overwriting a file waits for the disk.
  writeFileSync(path, text);
  const add = vi.spyOn(RepeatedLines.prototype, 'add');
  const found = await reading(mapping);
  const fast = add.mock.calls.length;
  vi.spyOn(RepeatedLines.prototype, 'learn').mockReturnValue();
  const expected = await reading(mapping);
  vi.restoreAllMocks();
  expect(printed(found), text).toBe(printed(expected));
  return fast;
}

function printed(result: unknown): string {
  return JSON.stringify(result, (_name, value: unknown) => {
    if (Object.is(value, -0)) return '-0';
    if (typeof value === 'bigint') return `${value}n`;
    return value instanceof Int32Array || value instanceof Uint8Array ? value.join() : value;
  });
}

function events(seed: number, operations: number): readonly Readonly<Record<string, unknown>>[] {
  const shape = { seed, operations, clients: 3, keys: 2, values: 5, crashPercent: 0, hasStaleRead: false };
  return [...opsOfTable(generateRegisters(shape))].map((op, index) => {
    const { process, f, value } = op;
    const type = op.type === 'fail' && seed % 3 === 0 ? 'info' : op.type;
    const plain = { process, type, f, key: 'key' in op ? op.key : null, value };
    if (seed % 4 === 1) return { index, ...plain, timeNs: 1_000 * index, node: 'n1' };
    if (seed % 4 === 2) return { ...plain, time_ms: index / 8, shard: index % 2 };
    return seed % 4 === 3 ? { ...plain, weight: index, note: 'slow' } : plain;
  });
}

const writers: readonly ((record: object) => string)[] = [
  (record) => `${JSON.stringify(record)}\n`,
  (record) => `${JSON.stringify(record).replaceAll(/[,:]/g, '$& ')}\r\n`,
  (record) => `  ${JSON.stringify(record)},\n`,
];

test.each([0, 1, 2, 3])('nearly all lines of a long history match a pattern (fields of kind %i)', async (seed) => {
  const records = events(seed, 2_000);
  const fast = await expectSameReading(records.map((record) => writers[seed % writers.length]?.(record)).join(''));
  expect(fast).toBeGreaterThan(0.98 * records.length);
});

const oddValues =
  String.raw`null true false 0 -0 -7 - 07 1.0 1.5 1. 1e3 -1 999999999999999 9007199254740993 1700000000123456789
  0.1234567890123456789 NaN "" "é" "😀" "\n" "\u0041" "a\"b" "ok" "fail" "timeout" "nemesis" ":nemesis" "9007199254740993"
  "longer-than-thirteen" " [] [1] [1,2] [1,2,3] [1,] [,1] [1 [[1,[2,3]],[4,5],6] [[[[[1]]]]] [false,"x"] {} {"f":1} nul nulll`.split(
    /\s+/,
  );

test.each([
  ...['process', 'type', 'f', 'key', 'value'].map((name) => ({ name, kind: 0 })),
  ...['index', 'timeNs', 'node'].map((name) => ({ name, kind: 1 })),
  { name: 'time_ms', kind: 2 },
  { name: 'weight', kind: 3 },
])('odd values in the field $name are read or refused as by the general reader', async ({ name, kind }) => {
  const records = events(kind, 30);
  const lastOf = (type: string, f: string): number =>
    records.findLastIndex((record) => record['type'] === type && record['f'] === f);
  const changedLines = [lastOf('ok', 'read'), ...(name === 'value' ? [lastOf('ok', 'cas')] : [])];
  for (const changed of changedLines) {
    for (const odd of [...oddValues, '"\t"', '']) {
      const lines = records.map((record, index) =>
        JSON.stringify(index === changed ? { ...record, [name]: '?' } : record).replace('"?"', () => odd),
      );
      expect(await expectSameReading(`${lines.join('\n')}\n`)).toBeGreaterThan(20);
    }
  }
});

test('histories with other names and words are read as by the general reader', async () => {
  let fast = 0;
  for (let seed = 1; seed <= 100; seed += 1) {
    const random = seededRandom(seed);
    const { records, mapping } = respelled(faultyOperations(random), random, seed % 2 === 0);
    const text = records.map((record) => `${JSON.stringify(record)}\n`).join('');
    fast += await expectSameReading(text, (seed % 3 === 0 && mapping) || {});
  }
  expect(fast).toBeGreaterThan(0);
});

test('a torn last line, and a broken line before the last one, are treated as by the general reader', async () => {
  const text = events(4, 20)
    .map((record) => `${JSON.stringify(record)}\n`)
    .join('');
  for (let cut = 1; cut < 70; cut += 7) {
    await expectSameReading(text.slice(0, -cut));
    await expectSameReading(`${text.slice(0, -cut)}\n${text}`);
  }
});

/** `edn` replaces the value of the field `name`. */
function ednLine(record: object, name = '', edn = ''): string {
  const fields = Object.entries(record).map(([field, value]) => {
    const word = field === 'type' || field === 'f' ? `:${String(value)}` : JSON.stringify(value);
    return `:${field} ${field === name ? edn : word.replaceAll('null', 'nil').replaceAll(',', ' ')}`;
  });
  return `{${fields.join(', ')}}`;
}

test.each([
  [0, (lines: readonly string[]): string => `${lines.join('\n')}\n`],
  [1, (lines: readonly string[]): string => `[${lines.join('\r\n ')}]`],
  [2, (lines: readonly string[]): string => `(${lines.join(',\n').replaceAll(', :', ' :')}\n)\n`],
  [3, (lines: readonly string[]): string => lines.join('\n').slice(0, -9)],
])('nearly all lines of EDN match a pattern too (fields of kind %i)', async (seed, joined) => {
  const records = events(seed, 4_000);
  const fast = await expectSameReading(joined(records.map((record) => ednLine(record))));
  expect(fast).toBeGreaterThan(0.98 * records.length);
});

const oddForms = [
  ...oddValues,
  ...String.raw`nil nill :a :a/b :a? :nemesis :longer-than-thirteen : ::a 1N 1M 1/2 0x1F +1 \a #{1} (1) [:r,1] [nil1] [1:a] a 1;c #_1 1}`.split(
    ' ',
  ),
  '[1 2]',
  '[1  2]',
  '[1 2 ]',
  '[[:r 1 nil] [:w 1 2]]',
  '#_1 2',
  '1 :extra 2',
  '1}\n{:f :read',
  '"a\nb"',
];

test.each([
  ...['process', 'type', 'f', 'key', 'value'].map((name) => ({ name, kind: 0 })),
  ...['index', 'timeNs', 'node'].map((name) => ({ name, kind: 1 })),
  { name: 'weight', kind: 3 },
])('odd forms of EDN in the field $name are read or refused as by the general reader', async ({ name, kind }) => {
  const records = events(kind, 30);
  const changed = records.findLastIndex(({ type, f }) => type === 'ok' && f === 'read');
  for (const odd of oddForms) {
    const lines = records.map((record, index) => ednLine(record, index === changed ? name : '', odd));
    expect(await expectSameReading(`${lines.join('\n')}\n`)).toBeGreaterThan(20);
  }
});
