import { expect, test } from 'vitest';
import { filePattern } from './file-pattern.ts';

test.each([
  ['data/wal/0000000000000002-00000000000000af.wal', 'data/wal/*.wal'],
  ['data/db.tmp.482913', 'data/db.tmp.*'],
  ['data/state.xKqPzA', 'data/state.*'],
  ['data/version-2/currentEpoch', 'data/version-*/currentEpoch'],
  ['data/alpha/MANIFEST-000004', 'data/*/MANIFEST-*'],
  ['data/segment12/abc12', 'data/segment*/*'],
])('%s has the pattern %s', (path, pattern) => {
  expect(filePattern(path, 'alpha')).toBe(pattern);
});
