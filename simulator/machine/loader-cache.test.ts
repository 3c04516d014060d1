import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { paddedLoaderCache } from './loader-cache.ts';

test('the copy has a round size, and follows a cache that a node has rebuilt', () => {
  const folder = mkdtempSync(join(tmpdir(), 'loader-cache-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const real = join(folder, 'real');
  const copyPath = (): string | null => paddedLoaderCache({ outside: () => real }, '/etc/ld.so.cache', folder);
  expect(copyPath()).toBeNull();
  for (const content of ['first', 'rebuilt']) {
    writeFileSync(real, content);
    const copy = readFileSync(copyPath() ?? '');
    expect([copy.length, copy.toString('latin1', 0, content.length)]).toEqual([2 ** 19, content]);
  }
});
