import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
const exclude = ['**/node_modules/**', 'store/**', 'dist/**', '**/*.test.*', '**/testing/**', '**/index.ts'];
const sources = globSync('**/*.{ts,mjs}', { cwd: root, exclude }).map((path) => ({
  name: basename(path),
  code: readFileSync(join(root, path), 'utf8').replaceAll(/^ *(\/?\*|\/\/).*/gm, ''),
}));

function filesWith(text: string): readonly string[] {
  return sources.flatMap(({ name, code }) => (code.includes(text) ? name : [])).toSorted();
}

test('only the reader names the file of results', () => {
  // The archive of the action imports nothing, and only asks whether the file exists.
  expect(filesWith('results.json')).toEqual(['ci-archive.mjs', 'stored-results.ts']);
});

test('only the code that packs a run gets the path of that file', () => {
  expect(filesWith('resultsPath')).toEqual(['export-run.ts', 'stage-run.ts', 'stored-results.ts']);
});
