import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { paddedLoaderCache } from './loader-cache.ts';

test('the copy has a round size, and follows a cache that a node has rebuilt', () => {
  const folder = testFolder('loader-cache-');
  const real = join(folder, 'real');
  const copyPath = (): string | null => paddedLoaderCache({ outside: () => real }, '/etc/ld.so.cache', folder);
  expect(copyPath()).toBeNull();
  for (const content of ['first', 'rebuilt']) {
    writeFileSync(real, content);
    const copy = readFileSync(copyPath() ?? '');
    expect([copy.length, copy.toString('latin1', 0, content.length)]).toEqual([2 ** 19, content]);
  }
});
