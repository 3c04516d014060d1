import { mkdirSync, symlinkSync } from 'node:fs';
import { expect, test } from 'vitest';
import { pathInRoot } from './path-in-root.ts';
import { suiteFolder } from './testing/test-folder.ts';

const root = suiteFolder('ballotproof-root-');
mkdirSync(`${root}/usr/lib`, { recursive: true });
symlinkSync('usr/lib', `${root}/lib`);
symlinkSync('/etc', `${root}/usr/absolute`);
symlinkSync('../../../../etc', `${root}/usr/up`);
symlinkSync('loop', `${root}/loop`);

test.each([
  ['/lib/new/file', true, '/usr/lib/new/file'],
  ['/lib', false, '/lib'],
  ['/lib/../share', true, '/usr/share'],
  ['/usr/absolute/passwd', false, '/etc/passwd'],
  ['/usr/up/passwd', true, '/etc/passwd'],
  ['../../etc', true, '/etc'],
  ['/loop/file', true, '/\0'],
])('%s, following its last name: %s', (path, follows, expected) => {
  expect(pathInRoot(root, path, follows)).toBe(expected);
});
