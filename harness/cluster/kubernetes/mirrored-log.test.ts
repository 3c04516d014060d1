import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { MirroredLog } from './mirrored-log.ts';

test('readers at the same time copy each line once, and hide a secret that arrives in parts', async () => {
  const folder = testFolder('mirrored-log-');
  const path = join(folder, 'node.log');
  const original = Buffer.from('größe\nkey k7-Qw9zLm2Xv\ncut');
  const log = new MirroredLog(path, async (from) => original.subarray(from, from + 3), { KEY: 'k7-Qw9zLm2Xv' });
  await Promise.all([log.catchUp({ hasEnded: false }), log.catchUp({ hasEnded: false })]);
  expect(readFileSync(path, 'utf8')).toBe('größe\nkey [KEY]\n');
  await log.catchUp({ hasEnded: true });
  expect(readFileSync(path, 'utf8')).toBe('größe\nkey [KEY]\ncut\n');
  expect(log.stamps.at(-1)?.[0]).toBe(readFileSync(path).length);
});
