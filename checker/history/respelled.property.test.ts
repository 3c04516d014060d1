import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { checkHistory } from '../check-history.ts';
import { ModelError } from '../models/model.ts';
import { faultyOperations, plainEvents, respelled, seededRandom } from '../testing/respelled-history.ts';
import type { Mapping } from './fields/mapping.ts';
import { edn } from './formats/edn-text.ts';
import { HistoryError } from './history-error.ts';
import { readTable } from './read-table.ts';

const directory = suiteFolder('respelled-');

const notations: readonly ((records: readonly object[]) => string)[] = [
  (records) => records.map((record) => `${JSON.stringify(record)}\n`).join(''),
  (records) => JSON.stringify(records, null, 1),
  (records) => JSON.stringify({ test: 'kv', history: records }),
  (records) =>
    records
      .map((record) => `${edn(JSON.parse(JSON.stringify(record))).replaceAll(/(?<=\{|, )"([\w-]+)" /g, ':$1 ')}\n`)
      .join(''),
];

type Trial = Readonly<{ seed: number; original: string; found: string; text: string }>;

/** The verdicts of `count` histories, before and after respelling. A refusal is `refused: MESSAGE`. */
async function trials(count: number, { isUsual = false, isMapped = false }): Promise<readonly Trial[]> {
  const all: Trial[] = [];
  // A test that has timed out goes on writing, so each has a file of its own.
  const path = join(mkdtempSync(join(directory, 'trials-')), 'history');
  for (let seed = 1; all.length < count; seed += 1) {
    const random = seededRandom(seed);
    const operations = faultyOperations(random);
    const { records, mapping } = respelled(operations, random, isUsual);
    if (isMapped && mapping === null) continue;
    const text = notations[seed % notations.length]?.(records) ?? '';
    const found = await verdictOf(path, text, (isMapped && mapping) || {});
    all.push({ seed, original: checkHistory(plainEvents(operations)).kind, found, text });
  }
  return all;
}

async function verdictOf(path: string, text: string, mapping: Mapping): Promise<string> {
  rmSync(path, { force: true }); // On ext4, overwriting a file waits for the disk.
  writeFileSync(path, text);
  try {
    const { table, hasRealTime } = await readTable(path, { byKey: 'auto', ...mapping });
    return checkHistory(table, { hasRealTime }).kind;
  } catch (error) {
    if (error instanceof HistoryError || error instanceof ModelError) return `refused: ${error.message}`;
    throw error;
  }
}

const isChanged = ({ original, found }: Trial): boolean => found !== original;
const isRefused = ({ found }: Trial): boolean => found.startsWith('refused');

test('histories with random field names and outcome words get their verdict or a refusal', async () => {
  const all = await trials(120 * inject('effort'), {});
  expect(all.filter((trial) => isChanged(trial) && !isRefused(trial)).slice(0, 1)).toEqual([]);
  // Refusing everything would pass, too.
  for (const kind of ['valid', 'invalid'])
    expect(all.filter(({ found }) => found === kind).length).toBeGreaterThan(4 * inject('effort'));
});

test('common names and words are never refused, whatever harmless fields there are', async () => {
  expect((await trials(60 * inject('effort'), { isUsual: true })).filter(isChanged).slice(0, 1)).toEqual([]);
});

test('with the options that map the fields and words, every history gets its verdict', async () => {
  expect((await trials(60 * inject('effort'), { isMapped: true })).filter(isChanged).slice(0, 1)).toEqual([]);
});
