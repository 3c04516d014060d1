import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { checkFile, type FileCheck } from './check-file.ts';
import { checkSmallFile } from './check-small-file.ts';
import { jsonLines } from './history/write-table.ts';
import { generateRegisters } from './testing/generate-registers.ts';

const directory = suiteFolder('check-small-file-');

const staleRead = join(import.meta.dirname, '../examples/histories/stale-read.jsonl');
const longMs = 60_000;

function fileWith(content: string | Uint8Array): string {
  const path = join(directory, 'history');
  writeFileSync(path, content);
  return path;
}

function withoutTimes(check: FileCheck | null): string {
  return JSON.stringify(check, (name, value: unknown) => (name.endsWith('Ms') ? undefined : value));
}

test('the result is that of the thread, with its explanation', async () => {
  const check = await checkSmallFile(staleRead, { explain: true }, longMs);
  expect(check?.verdict.explanations).toHaveLength(1);
  expect(withoutTimes(check)).toBe(withoutTimes(await checkFile(staleRead, { explain: true })));
});

test('a search that does not end is stopped and left to the thread', async () => {
  const shape = { seed: 1, operations: 2_000, clients: 100, keys: 1, values: 20, crashPercent: 5, hasStaleRead: false };
  const path = fileWith([...jsonLines(generateRegisters(shape))].join(''));
  expect(await checkSmallFile(path, { timeLimitMs: 3_600_000 }, 1)).toBeNull();
});

test.each([
  ['a large file', () => readFileSync(staleRead, 'utf8') + '\n'.repeat(2 ** 21), {}],
  ['a compressed file', () => gzipSync(readFileSync(staleRead)), {}],
  ['a file that is refused', () => '{"process":0,"type":"ok","f":"read","value":1}\n', {}],
  ['a check with a memory limit', () => readFileSync(staleRead), { memoryLimitBytes: 2 ** 30 }],
  ['an aborted check', () => readFileSync(staleRead), { signal: AbortSignal.abort() }],
])('%s is left to the thread', async (_what, content, options) => {
  expect(await checkSmallFile(fileWith(content()), options, longMs)).toBeNull();
});
