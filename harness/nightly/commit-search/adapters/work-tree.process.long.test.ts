import { execSync } from 'node:child_process';
import { chmodSync, mkdirSync, readdirSync, readFileSync, realpathSync, renameSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { type TestRepository, testFolder, testRepository } from '#foundation/testing';
import { repositoryOf, trackedFiles } from './repository.ts';
import { WorkTree } from './work-tree.ts';

function place() {
  const folder = realpathSync(testFolder('ballotproof-work-tree-'));
  mkdirSync(join(folder, 'tmp'));
  vi.stubEnv('TMPDIR', join(folder, 'tmp'));
  onTestFinished(() => void vi.unstubAllEnvs());
  const origin = testRepository(join(folder, 'origin'));
  const clone = (...flags: readonly string[]): TestRepository => {
    origin.git('clone', '--quiet', ...flags, `file://${origin.root}`, join(folder, 'clone'));
    return testRepository(join(folder, 'clone'));
  };
  const goOffline = (name = 'origin'): void => renameSync(join(folder, name), join(folder, `${name}-away`));
  return { folder, origin, clone, goOffline };
}

async function treeOf({ root }: TestRepository, { definition = 'shop.yaml', runsImages = false, build = '' } = {}) {
  const [repository, tracked] = [await repositoryOf(root), await trackedFiles(root)];
  const rest = {
    build: build || null,
    buildsImage: false,
    recorded: null,
    hash: '',
    textFor: () => '',
    calmTextFor: null,
  };
  const tree = new WorkTree({ repository, tracked, definition, runsImages, ...rest }, new AbortController().signal);
  onTestFinished(() => tree[Symbol.asyncDispose]());
  await tree.create();
  /** The output of a command on a commit. */
  const on = async (commit: string, command: string): Promise<string> => {
    await tree.checkOut(commit);
    const env = { ...process.env, ...tree.variables };
    return execSync(command, { cwd: tree.project, env, encoding: 'utf8', stdio: 'pipe' }).trim();
  };
  return { tree, on };
}

function link({ root }: TestRepository, links: Readonly<Record<string, string>>): void {
  for (const [path, target] of Object.entries(links)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    symlinkSync(target, join(root, path));
  }
}

const pack = (folder: string, manifest: object, value: string) => ({
  [`${folder}/package.json`]: manifest,
  [`${folder}/index.js`]: `module.exports = ${value};`,
});
const load = (...names: readonly string[]): string => `node -p '${JSON.stringify(names)}.map(require).join(" ")'`;
const ignored = { '.gitignore': 'node_modules\n' };

describe('the packages of Node', () => {
  test('a workspace is that of the commit, also after a move, for a plugin, and as a command', async () => {
    const { origin } = place();
    const log = { name: '@shop/log' };
    origin.write({
      ...ignored,
      'package.json': { workspaces: ['libs/*', 'parts/**'] },
      'libs/log/say': '#!/bin/sh\necho old',
    });
    chmodSync(join(origin.root, 'libs/log/say'), 0o755);
    const old = origin.commit('Begin', {
      ...pack('libs/log', log, '"old"'),
      ...pack('libs/gone', { name: 'gone' }, '"gone"'),
    });
    mkdirSync(join(origin.root, 'parts'));
    origin.git('mv', 'libs/log', 'parts/log');
    const moved = origin.commit('Move', { libs: null, ...pack('parts/log', log, '"new"') });
    origin.write({
      'parts/log/say': '#!/bin/sh\necho unfinished',
      ...pack('parts/log', log, '"unfinished"'),
      ...pack(
        'node_modules/plugin',
        { name: 'plugin', peerDependencies: { '@shop/log': '*' } },
        'require("@shop/log")',
      ),
      ...pack('node_modules/host', { name: 'host', dependencies: { plugin: '*' } }, 'require("plugin")'),
    });
    link(origin, { 'node_modules/@shop/log': '../../parts/log', 'node_modules/.bin/say': '../@shop/log/say' });
    vi.stubEnv('PATH', `${origin.root}/node_modules/.bin:${process.env['PATH']}`);
    const { on } = await treeOf(origin);
    expect(await on(old, `${load('@shop/log', 'host', 'gone')}; say`)).toBe('old old gone\nold');
    expect(await on(moved, load('@shop/log', 'host'))).toBe('new new');
  });

  test('nested packages hide no hoisted ones, and the links and copies of pnpm and Yarn lead to the commit', async () => {
    const { origin } = place();
    const needs = { log: 'workspace:*', copied: 'file:../../vendor/copied' };
    const version = (value: string) => ({
      ...pack('libs/log', { name: 'log' }, `"${value}" + require("pad")`),
      ...pack('libs/util', { name: 'util2' }, `"${value}"`),
      ...pack('vendor/copied', { name: 'copied' }, `"${value}"`),
    });
    const old = origin.commit('Begin', {
      ...ignored,
      ...version('old'),
      'pnpm-workspace.yaml': 'packages: ["apps/*", "libs/*"]',
      'apps/shop/package.json': { name: 'shop', dependencies: { ...needs, util2: '1.0.0' } },
    });
    origin.commit('Change', version('new'));
    origin.write({
      ...pack('node_modules/hoisted', {}, '"hoisted"'),
      ...pack('node_modules/.pnpm/pad@1/node_modules/pad', {}, '"!"'),
      ...pack('apps/shop/node_modules/copied', { name: 'copied' }, '"new"'),
      ...pack('apps/shop/node_modules/util2', { name: 'util2' }, '"published"'),
      'apps/shop/node_modules/.bin/util': `#!/bin/sh\nbasedir=$(dirname "$(realpath "$0")")\ncat "$basedir"/'../../../../libs/util/index.js'`,
    });
    link(origin, {
      'apps/shop/node_modules/log': '../../../libs/log',
      'libs/log/node_modules/pad': '../../../node_modules/.pnpm/pad@1/node_modules/pad',
    });
    const definition = 'apps/shop/shop.yaml';
    const { on } = await treeOf(origin, { definition });
    expect(await on(old, load('log', 'copied', 'hoisted', 'util2'))).toBe('old! old hoisted published');
    expect(await on(old, 'node_modules/.bin/util')).toContain('"old"');
    const ofImages = await treeOf(origin, { definition, runsImages: true });
    expect(await ofImages.on(old, `${load('copied', 'hoisted')}; find ../.. -type l`)).toBe('old hoisted');
  });

  test.each<[string, (version: string) => string | object]>([
    ['package.json', (version: string) => ({ dependencies: { db: `^${version}` } })],
    [
      'package-lock.json',
      (version: string) => ({
        packages: { 'node_modules/db': { version: '1.0.0' }, 'node_modules/@db/wal': { version } },
      }),
    ],
    ['yarn.lock', (version: string) => `db@*:\n  version "1.0.0"\n\n"@db/wal@*":\n  version "${version}"\n`],
    ['package.json', (version: string) => ({ dependencies: { db: `github:shop/db#${version}` } })],
    ['patches/@db+wal+1.0.0.patch', (version: string) => version],
    ...['resolved', 'integrity'].map((key): [string, (version: string) => object] => [
      'package-lock.json',
      (version) => ({ packages: { 'node_modules/@db/wal': { version: '1.0.0', [key]: `sha512-${version}` } } }),
    ]),
    ['yarn.lock', (version: string) => `db@*:\n  version "1.0.0"\n  resolved "git+ssh://shop/db#${version}"\n`],
    [
      'pnpm-lock.yaml',
      (version: string) => `packages:\n  db@git+ssh://db:\n    resolution: {commit: ${version}}\n    version: 1.0.0\n`,
    ],
    ['pnpm-lock.yaml', (version: string) => `packages:\n  db@1.0.0: {}\n  '@db/wal@${version}': {}\n`],
  ])('a package is kept back if %s of the commit asks for another version', async (file, content) => {
    const { origin } = place();
    const manifest = { dependencies: { db: '*' } };
    const old = origin.commit('Begin', { ...ignored, 'package.json': manifest, [file]: content('0.9.0') });
    const updated = origin.commit('Update', { [file]: content('1.0.0') });
    origin.write({
      ...pack('node_modules/db', { name: 'db', version: '1.0.0', dependencies: { '@db/wal': '*' } }, '"db"'),
      'node_modules/@db/wal/package.json': { name: '@db/wal', version: '1.0.0' },
    });
    const { tree, on } = await treeOf(origin);
    await expect(on(old, load('db'))).rejects.toThrow('this commit needs another version of db');
    expect(tree.keptBack).toEqual(['db']);
    expect([await on(updated, load('db')), tree.keptBack]).toEqual(['db', []]);
  });

  test.each(['node_modules/client', 'node_modules/.pnpm/client@1/node_modules/client'])(
    'what a build writes in and beside %s reaches neither the user nor the next commit',
    async (folder) => {
      const { origin } = place();
      const commit = origin.commit('Begin', ignored);
      origin.write({ ...pack(folder, { name: 'client' }, '"user"'), [`${folder}/kept`]: '', [`${folder}/gone`]: '' });
      if (folder.includes('.pnpm')) link(origin, { 'node_modules/client': join(origin.root, folder) });
      const { on } = await treeOf(origin, { build: 'generate' });
      const enter = `cd "$(dirname "$(node -p 'require.resolve("client")')")"`;
      const look = 'cat index.js; ls -A . ..';
      const ofUser = (): string => execSync(look, { cwd: join(origin.root, folder), encoding: 'utf8' }).trim();
      const before = ofUser();
      const copied = await on(commit, `${enter}; echo built > index.js; touch ../.built; rm gone; stat -c %i%z kept`);
      expect([ofUser(), await on(commit, `${enter}; ${look}`)]).toEqual([before, before]);
      expect(await on(commit, `${enter}; stat -c %i%z kept`)).toBe(copied);
    },
  );

  test('a command is found by its path in node_modules, unless the build installs the packages', async () => {
    const { origin } = place();
    const commit = origin.commit('Begin', ignored);
    origin.write({ 'node_modules/tool/cli': 'echo ran' });
    link(origin, { 'node_modules/.bin/tool': '../tool/cli' });
    const output = async (build: string): Promise<string> =>
      (await treeOf(origin, { build })).on(commit, 'sh node_modules/.bin/tool || ls');
    expect([await output(''), await output('yarn build'), await output('npm ci')]).toEqual(['ran', 'ran', '']);
  });

  test('a mirror has the same package, and what npm has installed counts more than the lock file of today', async () => {
    const { origin } = place();
    const lock = (resolved: string) => ({ packages: { 'node_modules/db': { version: '1.0.0', resolved } } });
    const old = origin.commit('Begin', {
      ...ignored,
      'package.json': { dependencies: { db: '*' } },
      'package-lock.json': lock('https://registry.example/db/-/db-1.0.0.tgz'),
    });
    const forked = origin.commit('Fork', { 'package-lock.json': lock('git+ssh://shop/db#abc') });
    origin.write({
      ...pack('node_modules/db', { name: 'db', version: '1.0.0' }, '"db"'),
      'node_modules/.package-lock.json': lock('https://mirror.example/db/-/db-1.0.0.tgz'),
    });
    const { on } = await treeOf(origin);
    expect(await on(old, load('db'))).toBe('db');
    await expect(on(forked, load('db'))).rejects.toThrow('another version of db');
  });
});

test("the search paths lead to the commit, and to the user's tools that are not in Git", async () => {
  const { origin } = place();
  const old = origin.commit('Begin', { 'src/store.py': '' });
  vi.stubEnv('PYTHONPATH', `${origin.root}/src:/opt/lib:${origin.root}/tools`);
  const { tree, on } = await treeOf(origin);
  expect(await on(old, 'echo $PYTHONPATH')).toBe(`${tree.tree}/src:/opt/lib:${tree.tree}/tools:${origin.root}/tools`);
});

test.each(['blob:none', 'tree:0'])(
  'a clone with the filter %s gets its files from the remote, or says why not',
  async (filter) => {
    const { origin, clone, goOffline } = place();
    const [first = '', second = ''] = ['one', 'two', 'three'].map((text) => origin.commit(text, { 'src/file': text }));
    origin.git('config', 'uploadpack.allowFilter', 'true');
    const own = clone(`--filter=${filter}`, '--origin=upstream');
    const objects = own.git('count-objects', '-v');
    const { on } = await treeOf(own);
    expect([await on(first, 'cat src/file'), own.git('count-objects', '-v')]).toEqual(['one', objects]);
    goOffline();
    await expect(on(second, 'cat src/file')).rejects.toThrow('the clone is partial');
    expect(await on(first, 'cat src/file')).toBe('one');
  },
);

describe('submodules', () => {
  function withSubmodule() {
    const { folder, origin, ...rest } = place();
    const [inner, library] = [testRepository(join(folder, 'inner')), testRepository(join(folder, 'library'))];
    inner.commit('Begin', { file: 'inner' });
    library.git('submodule', 'add', '../inner', 'inner');
    const versions = ['one', 'two'].map((text) => library.commit(text, { file: text }));
    const without = origin.commit('Begin');
    origin.git('submodule', 'add', '../library', 'deps/lib');
    const [first = '', second = ''] = versions.map((version) => {
      origin.git('-C', 'deps/lib', 'checkout', '--quiet', version);
      return origin.commit('Update');
    });
    return { origin, ...rest, without, first, second };
  }

  test("they come from the user's clones, and keep nothing of an earlier build", async () => {
    const { clone, goOffline, without, first, second } = withSubmodule();
    const own = clone('--recurse-submodules');
    for (const name of ['library', 'inner']) goOffline(name);
    const { on } = await treeOf(own);
    expect(await on(second, 'cd deps/lib; cat file inner/file; echo changed > file; touch built.o')).toBe('twoinner');
    expect(await on(first, 'git submodule --quiet update --init; cd deps/lib; cat file; ls')).toBe('onefile\ninner');
    expect(await on(without, 'ls')).toBe('');
    own.git('rm', '--quiet', 'deps/lib');
    own.commit('Remove the library');
    expect(await on(first, 'cat deps/lib/file deps/lib/inner/file')).toBe('oneinner');
  });

  test('a commit that the user lacks is fetched, or the checkout says that it cannot be', async () => {
    const { clone, goOffline, first } = withSubmodule();
    const own = clone('--recurse-submodules', '--shallow-submodules');
    own.git('-C', 'deps/lib', 'config', 'protocol.file.allow', 'always');
    const { on } = await treeOf(own);
    expect(await on(first, 'cat deps/lib/file')).toBe('one');
    goOffline('library');
    await expect(on(first, 'true')).rejects.toThrow(/^in the submodule deps\/lib, the commit \w+ cannot be fetched/);
  });

  test('one that the user has left empty stays so, and a build can fetch it by its relative address', async () => {
    const { clone, first, second } = withSubmodule();
    const { on } = await treeOf(clone());
    const build =
      'ls deps/lib; git -c protocol.file.allow=always submodule -q update --init; cat deps/lib/file; touch deps/lib/built.o';
    expect([await on(second, build), await on(first, build)]).toEqual(['two', 'one']);
  });
});

test('files of Git LFS come from the clone or its remote, and never stay pointers unnoticed', {
  tags: ['git-lfs'],
}, async () => {
  const { origin, clone, goOffline } = place();
  origin.git('lfs', 'install', '--local');
  origin.git('lfs', 'track', '*.bin');
  const [first = '', second = '', last = ''] = ['one', 'two', 'three'].map((text) =>
    origin.commit(text, { 'data [1].bin': text, 'video.bin': `${text} frames` }),
  );
  vi.stubEnv('GIT_LFS_SKIP_SMUDGE', '1');
  const own = clone();
  own.git('lfs', 'install', '--local');
  own.git('lfs', 'pull', '--exclude=video.bin');
  const stored = (): readonly unknown[] => readdirSync(join(own.root, '.git/lfs/objects'), { recursive: true });
  const before = stored();
  const { tree, on } = await treeOf(own);
  expect([await on(first, 'cat data*; ls'), stored()]).toEqual(['onedata [1].bin\nvideo.bin', before]);
  expect(readFileSync(join(tree.tree, 'video.bin'), 'utf8')).toMatch(/^version /);
  goOffline();
  await expect(on(second, 'true')).rejects.toThrow('Git LFS did not deliver data [1].bin. Run "git lfs fetch --all".');
  expect(await on(last, 'cat data*')).toBe('three');
});
