import { mkdirSync, mkdtempDisposableSync, realpathSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderCopies } from './folder-copies.ts';

test.each([
  ['site', 'site', 'site', ['']],
  ['site', 'site/pages', 'site', ['', 'pages']],
  ['site', 'link/new', 'site', ['', 'new']],
  ['site/pages', 'site', 'site/pages', ['']],
  ['site/new', 'site', 'site', ['new', '']],
])('the writer of %s and the reader of %s need one copy, of %s', (written, read, copied, parts) => {
  using folder = mkdtempDisposableSync(join(realpathSync(tmpdir()), 'ballotproof-copies-'));
  const at = (name: string): string => join(folder.path, name);
  mkdirSync(at('site/pages'), { recursive: true });
  symlinkSync('site', at('link'));
  const services = { writer: { volumes: [`${at(written)}:/out`] }, reader: { volumes: [`${at(read)}:/in:ro`] } };
  const copies = folderCopies({ services }, 'compose.yaml');
  expect(copies.map(({ path, mounted }) => [path, mounted.map(([, part]) => part)])).toEqual([[at(copied), parts]]);
});
