import { expect, test } from 'vitest';
import { countsInImage } from './image-files.ts';

test('each file of an image counts, except for what tools leave there', () => {
  const programs = ['/ROOT.war', '/a/kv.beam', '/lib/libkv.so.1', '/a/kv.pyc', '/a/kv.node', '/a/sys.config', '/rules'];
  const left = ['/var/log/apt/term', '/var/lib/dpkg/status', '/lib/apk/db/installed', '/a/__pycache__/a.pyc'];
  expect([...programs, ...left, '/etc/shadow', '/root/.npm/index'].filter(countsInImage)).toEqual(programs);
});
