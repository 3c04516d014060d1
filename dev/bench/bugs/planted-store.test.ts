import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryDirectory } from '../temporary-directory.ts';
import { bugNames, noBug, plantBug } from './planted-store.ts';

test('each patch applies, and gives a store of its own', async () => {
  const stores = new Set<string>();
  for (const bug of [noBug, ...bugNames()]) {
    using directory = temporaryDirectory();
    await plantBug(bug, directory.path);
    const files = readdirSync(directory.path).toSorted();
    stores.add(files.map((file) => readFileSync(join(directory.path, file), 'utf8')).join(''));
  }
  expect(stores.size).toBe(bugNames().length + 1);
});

test('the index has one row for each patch', () => {
  const rows = readFileSync(join(import.meta.dirname, 'patches/index.tsv'), 'utf8')
    .trimEnd()
    .split('\n');
  expect(rows.slice(1).map((row) => row.split('\t')[0])).toEqual(bugNames());
});
