import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { pathInRoot } from './path-in-root.ts';

const root = mkdtempSync(join(tmpdir(), 'ballotproof-root-'));
afterAll(() => rmSync(root, { recursive: true }));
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
