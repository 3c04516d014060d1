import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { leastMemory } from './least-memory.ts';

let directory = '';
beforeEach(() => {
  directory = testFolder('least-memory-');
});

async function least(text: string | Uint8Array): ReturnType<typeof leastMemory> {
  const path = join(directory, 'history');
  await writeFile(path, text);
  return leastMemory(path);
}

const operations = 20_000;
const events = (line: (n: number) => string): string =>
  Array.from({ length: 2 * operations }, (_, n) => line(n)).join('\n');

test.each([
  ['JSON', (n: number): string => `{"process":${1e6 + n},"type":"ok","f":"write","value":${1e6 + n}}`],
  ['EDN', (n: number): string => `{:process ${1e6 + n}, :type :ok, :f :write, :value ${1e6 + n}}`],
])('registers in %s need memory for their columns', async (_format, line) => {
  const found = await least(events(line));
  expect((found?.columnBytes ?? 0) / (35 * operations)).toBeCloseTo(1, 1);
  expect(found?.heapBytes).toBe(0);
});

test('distinct transactions need heap, equal ones are stored once', async () => {
  const line = (value: number): string => `{:type :ok, :f :txn, :value [[:append 1 ${value}] [:r 2 [1 2 3]]]}`;
  const distinct = await least(events((n) => line(1e6 + n)));
  const equal = await least(events(() => line(1e6)));
  expect(distinct?.heapBytes).toBeGreaterThan(100 * 2 * operations);
  expect(equal?.heapBytes).toBeLessThan((distinct?.heapBytes ?? 0) / 1000);
});

test('nothing is estimated for small and compressed files', async () => {
  expect(await least('{"type":"invoke"}\n')).toBeNull();
  const noise = Uint8Array.from({ length: 2 ** 20 }, (_, n) => Math.imul(n ^ (n >>> 7), 0x9e3779b1) >>> 24);
  expect(await least(gzipSync(noise))).toBeNull();
  await expect(leastMemory(join(directory, 'missing'))).resolves.toBeNull();
});
