import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { contextFiles } from './context-digest.ts';

test('a folder named store is a part of a context, unless it has runs', () => {
  const folder = testFolder('context-');
  mkdirSync(join(folder, 'store'));
  writeFileSync(join(folder, 'store/log.go'), 'package store');
  expect(contextFiles(folder, { store: '/runs' })).toEqual(['store/log.go']);
  expect(contextFiles(folder, { store: join(folder, 'store') })).toEqual([]);
  writeFileSync(join(folder, 'store/.gitignore'), '*\n');
  expect(contextFiles(folder, { store: '/runs' })).toEqual([]);
});
