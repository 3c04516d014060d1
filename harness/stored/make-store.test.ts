import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { newDirectory } from './run-store.ts';

test.each([
  ['a new store', [], 'register', true],
  ['a new store that begins with an experiment', [], 'tries/register', true],
  ['a store without its .gitignore', ['memory/kv.json', 'index.html', 'set/1/plan.json'], 'register', true],
  ['a folder with a file of the user', ['kv.yaml'], 'register', false],
  ['a folder with a page of the user', ['index.html'], 'register', false],
  ['a folder with a folder of the user', ['src/main.c'], 'register', false],
])('whether %s ignores itself in Git', (_what, files, folder, expected) => {
  const top = testFolder('ballotproof-store-');
  const store = join(top, 'store');
  for (const file of files) {
    mkdirSync(dirname(join(store, file)), { recursive: true });
    writeFileSync(join(store, file), '');
  }
  newDirectory(join(store, folder), 'run');
  expect([store, top].map((one) => existsSync(join(one, '.gitignore')))).toEqual([expected, false]);
});
