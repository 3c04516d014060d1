import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';

const root = join(import.meta.dirname, '..');
const staleRead = readFileSync(join(root, 'examples', 'histories', 'stale-read.jsonl'));
const temporary = suiteFolder('ballotproof-piped-');

test.each([
  ['a history', '-', staleRead, 1, /^INVALID as register\n/],
  ['gzip', '/dev/stdin', gzipSync(staleRead), 1, /^INVALID as register\n/],
  ['nothing', '-', Buffer.alloc(0), 254, /^standard input:1:1: expected events, found an empty file\n$/],
])('check reads %s from %s, and removes its copy', (_what, path, input, status, output) => {
  const ended = spawnSync(process.execPath, [join(root, 'bin', 'ballotproof.mjs'), 'check', path], {
    input,
    encoding: 'utf8',
    env: { ...process.env, TMPDIR: temporary },
    timeout: 60_000,
  });
  expect([ended.status, ended.stdout + ended.stderr]).toEqual([status, expect.stringMatching(output)]);
  expect(readdirSync(temporary).filter((name) => name.startsWith('ballotproof-input'))).toEqual([]);
});
