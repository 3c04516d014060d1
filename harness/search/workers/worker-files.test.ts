import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { WorkerFiles } from './worker-files.ts';

/** `at`: a path of this machine; `there`: the same in a worker that has unpacked all archives. */
function machine(files: WorkerFiles): Readonly<Record<'at' | 'there', (path: string) => string>> {
  const folder = realpathSync(testFolder('ballotproof-mirror-'));
  const at = (path: string): string => join(folder, path);
  for (const name of ['lib', 'root']) mkdirSync(at(name));
  for (const name of ['lib/used', 'lib/unused', 'shell', 'private']) writeFileSync(at(name), 'text');
  writeFileSync(at('script'), `#!${at('sh')}\n`);
  symlinkSync('shell', at('sh'));
  utimesSync(at('lib/unused'), 1000, 1000);
  const there = (path: string): string => {
    for (const archive of files.archives) execFileSync('tar', ['-xzf', archive, '-C', at('root')]);
    return at('root') + at(path);
  };
  return { at, there };
}

test('a worker gets the content of what was read, and only the status of what was listed', async () => {
  await using files = await WorkerFiles.open();
  const { at, there } = machine(files);
  await files.add({ read: [at('lib'), at('lib/used'), at('script'), at('absent')], seen: [] });
  expect(readFileSync(there('lib/used'), 'utf8')).toBe('text');
  expect(readFileSync(there('lib/unused'), 'utf8')).toBe('\0\0\0\0');
  expect(statSync(there('lib/unused')).mtimeMs).toBe(1_000_000);
  expect([readlinkSync(there('sh')), readFileSync(there('shell'), 'utf8')]).toEqual(['shell', 'text']);
  expect(existsSync(there('private'))).toBe(false);
});

test('a file that a later run reads is missing until the worker has the next archive', async () => {
  await using files = await WorkerFiles.open();
  const { at, there } = machine(files);
  await files.add({ read: [at('lib'), at('lib/used')], seen: [] });
  const asked = { read: [at('lib/used'), at('lib/unused'), at('absent')], seen: [at('lib/unused'), at('shell')] };
  const missing = { read: [at('lib/unused')], seen: [at('shell')] };
  expect(files.missing(asked)).toEqual(missing);
  await files.add(asked);
  expect([files.missing(asked, 1), files.missing(asked, 2)]).toEqual([missing, { read: [], seen: [] }]);
  expect(['lib/used', 'lib/unused'].map((path) => readFileSync(there(path), 'utf8'))).toEqual(['text', 'text']);
});
