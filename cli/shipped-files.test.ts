import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { packageRoot } from '#foundation';
import { withShippedFiles } from './shipped-files.ts';

const root = join(fileURLToPath(packageRoot), '.');

test('example paths are relative to the working directory', () => {
  const help = 'Example: ballotproof check examples/histories/stale-read.jsonl, such as testdata/directed.';
  expect(withShippedFiles(help, root)).toBe(help);
  expect(withShippedFiles(help, join(root, 'dev'))).toBe(
    'Example: ballotproof check ../examples/histories/stale-read.jsonl, such as ../testdata/directed.',
  );
  expect(withShippedFiles('my/examples/a.json', dirname(root))).toBe('my/examples/a.json');
});
