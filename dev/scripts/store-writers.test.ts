import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { forbiddenWrites } from './store-writers.ts';

const root = join(import.meta.dirname, '../..');

test('only harness/stored writes into a store', () => {
  const paths = globSync('**/*.ts', { cwd: root, exclude: ['node_modules/**', 'store/**', 'dist/**'] });
  expect(paths).toContain('harness/report/write-report.ts');
  expect(paths.flatMap((path) => forbiddenWrites(path, readFileSync(join(root, path), 'utf8')))).toEqual([]);
});

test.each([
  [`import { readFileSync, writeFileSync as write } from 'node:fs';`, true],
  [`import {\n  appendFile,\n} from 'node:fs/promises';`, true],
  [`import fs from 'node:fs';`, true],
  [`import { writeJson } from '#foundation';`, true],
  [`const file = await open(path, 'a');`, true],
  [`const file = openSync(path, 'r');`, false],
  [`import { readJson } from '#foundation';`, false],
])('whether %j writes: %s', (source, writes) => {
  expect(forbiddenWrites('harness/report/a.ts', source).length > 0).toBe(writes);
});
