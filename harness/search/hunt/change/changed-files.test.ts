import { hash } from 'node:crypto';
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { changedFiles } from './changed-files.ts';

test('edited and new files of the project have changed, but installed ones and those of the baseline have not', async () => {
  const folder = realpathSync(testFolder('ballotproof-files-'));
  mkdirSync(join(folder, 'main'));
  for (const name of ['.git', 'kv.yaml', 'main/.git', 'main/kv.yaml', 'main/same.py'])
    writeFileSync(join(folder, name), '');
  writeFileSync(join(folder, 'main/kv.conf'), 'sync');
  const names = ['same.py', 'kv.conf', 'new.py', '.venv/six.py', 'main/same.py', '../libc.so'];
  const read = names.map((name) => [join(folder, name), hash('sha256', '')] as const);
  const definitions = { source: join(folder, 'main/kv.yaml'), tested: join(folder, 'kv.yaml') };
  expect(await changedFiles(read, definitions)).toEqual(['kv.conf', 'new.py']);
});
