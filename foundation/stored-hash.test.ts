import { hash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Secrets } from './hidden-secrets.ts';
import { hasHash, plainHash, storedHash } from './stored-hash.ts';
import { testFolder } from './testing/test-folder.ts';

function fileWith(text: string): string {
  const path = join(testFolder('stored-hash-'), 'file');
  writeFileSync(path, text);
  return path;
}

test.each<(value: string) => Secrets[string]>([
  (value) => value,
  (value) => ({ value, kind: 'rare' }),
  (value) => ({ value, kind: 'short' }),
  (value) => ({ value, kind: 'public', isDeclared: true }),
])('the hash of a file tells nothing about its secret, but changes with the rest: %#', async (secret) => {
  const hashOf = (value: string, rest = '\n'): Promise<string | null> =>
    storedHash(fileWith(value + rest), { PASSWORD: secret(value) });
  expect(await hashOf('4711')).toBe(await hashOf('süß-sauer'));
  expect(await hashOf('4711', '\0')).toBe(await hashOf('süß-sauer', '\0'));
  expect(await hashOf('4711')).not.toBe(await hashOf('4711', '\nsync'));
});

test('a program and a text without a secret have their SHA-256', async () => {
  for (const text of ['sync', '\x7fELF\0hunter2'])
    expect(await storedHash(fileWith(text), { PASSWORD: 'hunter2' })).toBe(hash('sha256', text));
});

test('a file with a secret is recognized by both of its hashes', async () => {
  const [path, secrets] = [fileWith('auth hunter2'), { PASSWORD: 'hunter2' }];
  const digests = [hash('sha256', 'auth hunter2'), (await storedHash(path, secrets)) ?? ''];
  for (const digest of digests) {
    expect(await hasHash(path, digest, secrets)).toBe(true);
    expect(await hasHash(fileWith('sync, auth hunter2'), digest, secrets)).toBe(false);
    expect(await plainHash(path, digest)).toBe(digests[0]);
  }
});
