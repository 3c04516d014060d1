import { hash } from 'node:crypto';
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { type Build, isEqualCopy, runsOwnBuild, type SharedLaunch } from './same-build.ts';

const contents: Readonly<Record<string, string>> = {
  'new/kv.yaml': 'nodes: 1',
  'new/kv': 'second build',
  'new/kv.conf': 'sync',
  'new/recover.so': 'second library',
  'new/node_modules/log.js': 'log',
  'new/old.yaml': 'nodes: 1',
  'new/kv-copy': 'second build',
  'old/kv.yaml': 'nodes: 1',
  'old/kv': 'first build',
  'new/package.json': '{}',
  'old/package.json': '{}',
  'old/kv.conf': 'sync',
  'copy/kv.yaml': 'nodes: 1',
  'copy/kv': 'second build',
  'copy/recover.so': 'first library',
  'usr/python': 'interpreter',
};

const launch: SharedLaunch = {
  now: [],
  baseline: [],
  runsImage: false,
  hasSameImageNames: true,
  holdsCode: (path) => !path.endsWith('.conf'),
};

/** A build is its definition and the files that its nodes read, with spaces between them. */
function inNewFolder(): (words: string) => Build {
  const folder = realpathSync(testFolder('ballotproof-same-build-'));
  for (const [path, text] of Object.entries(contents)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return (words) => {
    const [source = '', ...read] = words.split(' ');
    const files = new Map(read.map((path) => [join(folder, path), hash('sha256', contents[path] ?? '')]));
    return { source: join(folder, source), inputs: { files, images: undefined }, images: undefined };
  };
}

test.each([
  ['old/kv.yaml usr/python new/kv', true],
  ['new/old.yaml usr/python new/kv new/kv.conf', true],
  ['old/kv.yaml new/kv old/kv.conf', true],
  ['old/kv.yaml usr/python', true],
  ['old/kv.yaml usr/python old/package.json', true],
  ['old/kv.yaml usr/python old/kv.conf', true],
  ['old/kv.yaml old/kv new/kv.conf', false],
  ['copy/kv.yaml usr/python copy/kv new/node_modules/log.js', false],
  ['new/old.yaml new/kv-copy new/kv.conf', false],
])('the baseline %s runs the tested files: %s', (words, answer) => {
  const build = inNewFolder();
  const builds = {
    now: build('new/kv.yaml usr/python new/kv new/kv.conf new/package.json new/node_modules/log.js'),
    baseline: build(words),
  };
  expect(!runsOwnBuild(builds, launch)).toBe(answer);
});

test.each([
  ['copy/kv.yaml old/kv new/recover.so', true],
  ['copy/kv.yaml old/kv copy/recover.so', false],
  ['copy/kv.yaml new/kv', false],
  ['old/kv.yaml old/kv new/recover.so', false],
  ['new/old.yaml new/kv', false],
])('the baseline %s starts in another way, and takes a changed file from the tested build: %s', (words, answer) => {
  const build = inNewFolder();
  const builds = { now: build('new/kv.yaml new/kv new/recover.so'), baseline: build(words) };
  expect(!runsOwnBuild(builds, null)).toBe(answer);
});

test.each([
  ['usr/python', false],
  ['usr/python old/kv', true],
])(
  'a simulated baseline whose launcher has read files of its own, and whose server %s, has its own build: %s',
  (read, answer) => {
    const build = inNewFolder();
    const started = [...(build(`old/kv.yaml ${read}`).inputs?.files.keys() ?? [])];
    const code = [{ started, loaded: started, words: 'a' }];
    const baseline = { ...build('old/kv.yaml usr/python old/kv'), code };
    expect(runsOwnBuild({ now: { ...build('new/kv.yaml usr/python'), code }, baseline }, launch)).toBe(answer);
  },
);

test('two names of one image are one build, if the runs have recorded its id', () => {
  const build = inNewFolder();
  const isSame = (now: unknown, baseline: unknown): boolean =>
    !runsOwnBuild(
      {
        now: { ...build('new/kv.yaml'), inputs: null, images: now },
        baseline: { ...build('old/kv.yaml'), inputs: null, images: baseline },
      },
      { ...launch, runsImage: true, hasSameImageNames: false },
    );
  expect(isSame({ n1: 'sha256:a' }, { n1: 'sha256:a' })).toBe(true);
  expect(isSame({ n1: 'sha256:a' }, { n1: 'sha256:b' })).toBe(false);
  expect(isSame(undefined, undefined)).toBe(false);
});

test('a copy is equal only if the files that its own run has not read are equal too', async () => {
  const build = inNewFolder();
  const isCopy = (now: string, baseline: string) => isEqualCopy({ now: build(now), baseline: build(baseline) });
  expect(await isCopy('new/kv.yaml usr/python new/kv', 'copy/kv.yaml copy/kv')).toBe(true);
  expect(await isCopy('new/kv.yaml new/kv', 'old/kv.yaml old/kv')).toBe(false);
  expect(await isCopy('new/kv.yaml new/kv new/recover.so', 'copy/kv.yaml copy/kv')).toBe(false);
  expect(await isCopy('new/kv.yaml new/kv new/kv.conf', 'copy/kv.yaml copy/kv')).toBe(false);
});
