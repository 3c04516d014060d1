import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { cachePath } from '#foundation';
import { testFolder } from '#foundation/testing';
import { holdEntry, trimCache } from './user-cache.ts';

let folder = '';
beforeEach(() => {
  folder = testFolder('ballotproof-cache-');
  vi.stubEnv('XDG_CACHE_HOME', folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
});

function add(entry: string): string {
  mkdirSync(cachePath(entry), { recursive: true });
  writeFileSync(join(cachePath(entry), 'file'), randomBytes(900_000));
  return cachePath(entry);
}

const entries = (): readonly string[] =>
  ['images', 'roots', 'versions'].flatMap((name) => readdirSync(cachePath(name))).filter((name) => name[0] !== '.');

test('the cache keeps its limit in bytes, except for what a running command holds', async () => {
  await holdEntry(add('images/held'));
  const killed = `await (await import(process.argv[1])).holdEntry(process.argv[2]); process.removeAllListeners('exit')`;
  execFileSync(process.execPath, ['-e', killed, join(import.meta.dirname, 'user-cache.ts'), add('roots/old')]);
  add('versions/new');
  for (const [megabytes, kept] of [
    ['3', ['held', 'old', 'new']],
    ['2', ['held', 'new']],
    ['0', ['held']],
  ] as const) {
    vi.stubEnv('BALLOTPROOF_CACHE_MB', megabytes);
    await trimCache(cachePath('versions'));
    expect(entries()).toEqual(kept);
  }
});

test('a folder that other users can read is closed to them when it is used', async () => {
  await holdEntry(add('images/one'));
  expect(statSync(cachePath('images')).mode & 0o777).toBe(0o700);
});
