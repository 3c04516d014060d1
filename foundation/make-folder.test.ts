import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { makeFolder } from './make-folder.ts';

test('a folder is made with its parents, may exist, and cannot replace a file', () => {
  const top = mkdtempSync(join(tmpdir(), 'ballotproof-folders-'));
  onTestFinished(() => rmSync(top, { recursive: true }));
  makeFolder(join(top, 'a/b'));
  makeFolder(join(top, 'a/b'));
  expect(statSync(join(top, 'a/b')).isDirectory()).toBe(true);
  writeFileSync(join(top, 'file'), '');
  expect(() => makeFolder(join(top, 'file'))).toThrow('EEXIST');
});

test('a parent that takes no new entries is an error, and no endless loop', () => {
  expect(() => makeFolder('/proc/self/missing/folder')).toThrow('ENOENT');
});
