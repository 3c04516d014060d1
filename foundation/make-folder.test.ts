import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makeFolder } from './make-folder.ts';
import { testFolder } from './testing/test-folder.ts';

test('a folder is made with its parents, may exist, and cannot replace a file', () => {
  const top = testFolder('ballotproof-folders-');
  makeFolder(join(top, 'a/b'));
  makeFolder(join(top, 'a/b'));
  expect(statSync(join(top, 'a/b')).isDirectory()).toBe(true);
  writeFileSync(join(top, 'file'), '');
  expect(() => makeFolder(join(top, 'file'))).toThrow('EEXIST');
});

test('a parent that takes no new entries is an error, and no endless loop', () => {
  expect(() => makeFolder('/proc/self/missing/folder')).toThrow('ENOENT');
});
