import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { todaysFile } from './todays-file.ts';

const changed = ['src/log.py', 'dist/log.js', 'node_modules/a/index.js'];
const tracked = ['src/log.py', 'src/new.py', 'same.py'];

test.each([
  ['root/src/log.py', 'src/log.py'],
  ['root/src/__pycache__/log.cpython-311.pyc', 'src/log.py'],
  ['root/src/new.py', 'src/new.py'],
  ['root/dist/log.js', 'dist/log.js'],
  ['root/same.py', undefined],
  ['root/tools/etcd', undefined],
  ['root/node_modules/a/index.js', undefined],
  ['root/src', undefined],
  ['tree/src/log.py', undefined],
])("a node that reads %s runs today's %s", (read, name) => {
  const folder = realpathSync(testFolder('ballotproof-todays-file-'));
  const [root, tree] = [join(folder, 'root'), join(folder, 'tree')];
  for (const [place, more] of [[root, ['src/new.py', 'tools/etcd']] as const, [tree, []] as const])
    for (const path of [...changed, 'same.py', ...more]) {
      mkdirSync(dirname(join(place, path)), { recursive: true });
      writeFileSync(join(place, path), changed.includes(path) ? place : '');
    }
  expect(todaysFile([join(folder, read)], { root, tree, tracked })).toBe(name);
});
