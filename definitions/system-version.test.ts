import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import type { SystemDefinition } from './definition.ts';
import { systemVersion } from './system-version.ts';

const folder = suiteFolder('ballotproof-version-');

const nodes = { settings: {}, image: null, runsImage: false, secrets: {} };
const loaded = (path: string, keys: Partial<SystemDefinition> = {}) => ({
  name: 'shop',
  source: join(folder, path),
  definition: keys as SystemDefinition,
});

test('the commit is that of the repository that tracks the definition, with a mark for changes', async () => {
  const git = (...args: readonly string[]): string =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], {
      cwd: folder,
      encoding: 'utf8',
    });
  const commitAt = async (path: string): Promise<unknown> => (await systemVersion(loaded(path), nodes)).commit;
  writeFileSync(join(folder, 'server.py'), 'one');
  expect(await commitAt('shop.yaml')).toBeUndefined();
  writeFileSync(join(folder, 'shop.yaml'), '');
  git('init', '--quiet');
  git('add', '.');
  git('commit', '--quiet', '--no-gpg-sign', '--message', 'first');
  const head = git('rev-parse', 'HEAD').slice(0, 12);
  mkdirSync(join(folder, 'node_modules'));
  expect([await commitAt('shop.yaml'), await commitAt('node_modules/shop.yaml')]).toEqual([head, undefined]);
  writeFileSync(join(folder, 'server.py'), 'two');
  expect(await commitAt('shop.yaml')).toBe(`${head}+`);
  expect(await systemVersion({ ...loaded('shop.yaml'), isBundled: true }, nodes)).toEqual({ name: 'shop' });
});

test.each([
  [{}, {}, { version: '3.10' }],
  [{ image: 'shop:{version}' }, { runsImage: true }, { version: '3.10', image: 'shop:3.10' }],
  [{ image: 'shop:{version}' }, {}, {}],
  [{ versions: { conda: ['shop'] } }, { runsImage: true }, { version: '3.10' }],
  [{ versions: { conda: ['shop'] } }, { runsImage: true, image: 'other:1' }, { image: 'other:1' }],
  [{ versions: { conda: ['shop'] } }, {}, {}],
  [{ versions: { conda: ['shop'] } }, { isUnpacked: true }, { version: '3.10' }],
])('%j with %j has only what the nodes really run: %j', async (keys, run, known) => {
  const {
    build: _build,
    hashed: _hashed,
    ...version
  } = await systemVersion(loaded('absent/shop.yaml', keys), {
    ...nodes,
    settings: { version: '3.10' },
    ...run,
  });
  expect(version).toEqual({ name: 'shop', ...known });
});
