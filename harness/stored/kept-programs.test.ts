import { generateKeyPairSync, hash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { storedHash } from '#foundation';
import { testFolder } from '#foundation/testing';
import { keepPrograms, keptProgram } from './kept-programs.ts';

let folder = '';
beforeEach(() => {
  folder = testFolder('kept-programs-');
  vi.stubEnv('XDG_CACHE_HOME', folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
});

/** Writes a file for each text, and returns the inputs of a run that has read them. */
function inputs(...texts: readonly string[]): { files: Record<string, string> } {
  for (const text of texts) writeFileSync(join(folder, text), text);
  return { files: Object.fromEntries(texts.map((text) => [join(folder, text), hash('sha256', text)])) };
}

test('a file is kept only if it is still the one that ran', async () => {
  const record = inputs('same', 'rebuilt');
  writeFileSync(join(folder, 'rebuilt'), 'new');
  await keepPrograms(record);
  expect(readFileSync((await keptProgram(hash('sha256', 'same'))) ?? '', 'utf8')).toBe('same');
  expect(await keptProgram(hash('sha256', 'rebuilt'))).toBeNull();
});

test('a file with a secret is kept under its stored hash', async () => {
  const [path, secrets] = [join(folder, 'kv.conf'), { PASSWORD: 'hunter2' }];
  writeFileSync(path, 'auth hunter2');
  const digest = (await storedHash(path, secrets)) ?? '';
  await keepPrograms({ files: { [path]: digest } }, secrets);
  expect(readFileSync((await keptProgram(digest)) ?? '', 'utf8')).toBe('auth hunter2');
});

test('the cache does not outgrow its limit', async () => {
  const texts = ['a', 'b', 'c', 'd', 'e', 'f'];
  await keepPrograms(inputs(...texts), {}, 4);
  const kept = await Promise.all(texts.map((text) => keptProgram(hash('sha256', text))));
  expect(kept.filter((path) => path !== null)).toHaveLength(4);
});

test('the hash in a run cannot name another file', async () => {
  await keepPrograms(inputs('key'));
  expect(await keptProgram('../../key')).toBeNull();
});

test.each([
  ['pkcs8', 'pem'],
  ['pkcs8', 'der'],
  ['sec1', 'der'],
] as const)('a private key is not kept, but its public key is: %s in %s', async (type, format) => {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const key =
    format === 'pem' ? privateKey.export({ type, format: 'pem' }) : privateKey.export({ type, format: 'der' });
  const contents = [key, publicKey.export({ type: 'spki', format: 'der' })];
  const files = contents.map((content, at) => [join(folder, `file-${at}`), hash('sha256', content)] as const);
  for (const [at, [path]] of files.entries()) writeFileSync(path, contents[at] ?? '');
  await keepPrograms({ files: Object.fromEntries(files) });
  expect(await Promise.all(files.map(([, digest]) => keptProgram(digest)))).toEqual([null, expect.any(String)]);
});
