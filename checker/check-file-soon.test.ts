import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { checkFile, type FileCheck } from './check-file.ts';
import { checkFileSoon } from './check-file-soon.ts';
import { jsonLines } from './history/write-table.ts';
import { generateRegisters } from './testing/generate-registers.ts';

const directory = suiteFolder('check-file-soon-');

const staleRead = join(import.meta.dirname, '../examples/histories/stale-read.jsonl');
const longMs = (): number => 60_000;

function fileWith(content: string | Uint8Array): string {
  const path = join(directory, 'history');
  writeFileSync(path, content);
  return path;
}

function withoutTimes(check: FileCheck | null): string {
  return JSON.stringify(check, (name, value: unknown) => (name.endsWith('Ms') ? undefined : value));
}

test('the result is that of the thread, with its explanation', async () => {
  const check = await checkFileSoon(staleRead, { explain: true }, longMs);
  expect(check.verdict.explanations).toHaveLength(1);
  expect(withoutTimes(check)).toBe(withoutTimes(await checkFile(staleRead, { explain: true })));
});

test('when the patience ends, a thread goes on without reading the file again', async () => {
  const shape = { seed: 1, operations: 20_000, clients: 20, keys: 1, values: 5, crashPercent: 1, hasStaleRead: false };
  const path = fileWith([...jsonLines(generateRegisters(shape))].join(''));
  const expected = withoutTimes(await checkFile(path));
  const patienceMs = (): number => {
    rmSync(path);
    return 1;
  };
  expect(withoutTimes(await checkFileSoon(path, {}, patienceMs))).toBe(expected);
});

test.each([
  [
    'a large file of transactions',
    () => `{"process":0,"type":"ok","f":"txn","value":[["r",1,null]]}\n`.repeat(40_000),
    {},
  ],
  ['a compressed file', () => gzipSync(readFileSync(staleRead)), {}],
  ['a check with a memory limit', () => readFileSync(staleRead), { memoryLimitBytes: 2 ** 30 }],
  ['an aborted check', () => readFileSync(staleRead), { signal: AbortSignal.abort() }],
])('%s is left to the thread', async (_what, content, options) => {
  const patienceMs = vi.fn<() => number>(longMs);
  const path = fileWith(content());
  expect((await checkFileSoon(path, options, patienceMs)).verdict.kind).toBe(
    (await checkFile(path, options)).verdict.kind,
  );
  expect(patienceMs).not.toHaveBeenCalled();
});

test('a file that is refused has the error of the thread', async () => {
  const path = fileWith('{"process":0,"type":"ok","f":"read","value":1}\n');
  await expect(checkFileSoon(path, {}, longMs)).rejects.toThrow('completes an operation that it never began');
});
