import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { hideSecretsInLog } from './hide-secrets-in-log.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ballotproof-log-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test('secrets are redacted from a log, and its lines are kept', async () => {
  const log = join(folder, 'node.log');
  writeFileSync(log, 'started with hunter2\nready\n');
  await hideSecretsInLog(log, { PASSWORD: 'hunter2' });
  expect(readFileSync(log, 'utf8')).toBe('started with [PASSWORD]\nready\n');
  expect(readdirSync(folder)).toEqual(['node.log']);
});

test('a missing log is not an error', async () => {
  await hideSecretsInLog(join(folder, 'node.log'), { PASSWORD: 'hunter2' });
  expect(readdirSync(folder)).toEqual([]);
});
