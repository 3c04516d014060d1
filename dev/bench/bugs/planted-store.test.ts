import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryDirectory } from '../temporary-directory.ts';
import { bugCases } from './bug-cases.ts';
import { bugNames, plantStore } from './planted-store.ts';

test('the patches of each case apply, and give a store of their own', async () => {
  const builds = new Map(bugCases().map((one) => [[one.store, ...one.patches].join(), one]));
  const stores = new Set<string>();
  for (const { store, patches } of builds.values()) {
    using directory = temporaryDirectory();
    await plantStore(store, patches, directory.path);
    const files = globSync('**/*.{go,py}', { cwd: directory.path }).toSorted();
    stores.add(files.map((file) => readFileSync(join(directory.path, file), 'utf8')).join(''));
  }
  expect(stores.size).toBe(builds.size);
});

test('the index has one row for each patch', () => {
  const rows = readFileSync(join(import.meta.dirname, 'patches/index.tsv'), 'utf8')
    .trimEnd()
    .split('\n');
  expect(rows.slice(1).map((row) => row.split('\t')[0])).toEqual(bugNames());
});
