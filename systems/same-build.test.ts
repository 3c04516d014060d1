import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { likelyCombinations } from '#harness/search';
import { runsOwnBuild } from '#harness/search/testing';
import type { SeenServers } from '#interfaces';
import { baselineSystem } from './baseline-system.ts';
import { loadSystem } from './load-system.ts';

const installed = {
  store: 'a server',
  'store-copy': 'a server',
  'store-1.0': 'an older server',
  'reads-file': 'a server that opens store.conf',
  runtime: 'an interpreter',
  wrapper: '#!/bin/sh\nexec runtime main.py "$@"',
};
/** Both checkouts have these. Those of `changed` differ, and the definitions name none of them unless a test does. */
const equal = ['same.conf', 'same.py'];
const changed = ['store.c', 'store', 'store.conf', 'main.py', 'pkg/server.py', 'conf.d/a.conf', 'app-1.jar'];

afterEach(() => void vi.unstubAllEnvs());

/** Whether the baseline is the tested build on real nodes. Both runs have recorded the same `images`. `ran`: the script that each server was seen with. */
async function isOneBuild(
  keys: readonly [string, string],
  images?: object,
  ran?: readonly [string, string],
  seen: SeenServers = ran === undefined ? 'other' : 'alike',
) {
  const folder = realpathSync(testFolder('ballotproof-same-build-'));
  const write = (path: string, text: string, isProgram = false): string => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: isProgram ? 0o755 : 0o644 });
    return join(folder, path);
  };
  for (const [name, text] of Object.entries(installed)) write(`bin/${name}`, text, true);
  symlinkSync('store', join(folder, 'bin/store-link'));
  vi.stubEnv('PATH', join(folder, 'bin'));
  const [tested = '', source = ''] = ['new', 'old'].map((build, at) => {
    for (const name of [...equal, ...changed])
      write(`${build}/${name}`, equal.includes(name) ? 'equal' : build, name === 'store');
    const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
    return write(`${build}/kv.yaml`, `${keys[at]?.replace('BIN', join(folder, 'bin'))}\n${clients}\n`);
  });
  const environment = keys[0].includes('process') ? 'process' : 'docker';
  const combinations = likelyCombinations(await loadSystem(tested), { environment });
  const launch = (await baselineSystem(source, tested, [])).sharedLaunch(combinations.plan(combinations.draw(1)), seen);
  const [own, other] = (ran ?? []).map((path) => [
    { started: [join(folder, 'bin/runtime'), join(folder, path)], loaded: [], words: 'a' },
  ]);
  const builds = {
    now: { source: tested, inputs: null, images, code: own },
    baseline: { source, inputs: null, images, code: other },
  };
  return !runsOwnBuild(builds, launch);
}

test.each([
  ['exec store', 'exec store', true],
  ['exec store', 'store-link', true],
  ['exec store', 'exec BIN/store', true],
  ['store same.conf', 'store same.conf', true],
  ['runtime BIN/store', 'runtime BIN/store-link', true],
  ['runtime -m installed', 'runtime -m installed', true],
  ['store --root .', 'store --root .', true],
  ['store --root $PWD', 'store --root $PWD', true],
  ['store --scripts pkg', 'store --scripts pkg', true],
  ['java -jar BIN/store --home .', 'java -jar BIN/store --home .', true],
  ['CONFIG_PATH=. store', 'CONFIG_PATH=. store', true],
  ['PATH=pkg:$PATH store', 'PATH=pkg:$PATH store', true],
  ['PATH=.:$PATH store', 'PATH=.:$PATH store', false],
  ['rm -f *.pid; store', 'rm -f *.pid; store', true],
  ['store --log ./kv-$$.log', 'store --log ./kv-$$.log', true],
  ['store --role node . -I .', 'store --role node . -I .', true],
  ['|\n  # make sure\n  store', '|\n  # make sure\n  store', true],
  ['python3 -X dev .', 'python3 -X dev .', false],
  ['uvicorn --app-dir pkg', 'uvicorn --app-dir pkg', false],
  ['./store --root .', './store --root .', false],
  ['node --no-warnings .', 'node --no-warnings .', false],
  ['python3 -m pkg', 'python3 -m pkg', false],
  ['go run ./pkg', 'go run ./pkg', true],
  ['java -cp lib:. Main', 'java -cp lib:. Main', false],
  ['LD_LIBRARY_PATH=pkg store', 'LD_LIBRARY_PATH=pkg store', false],
  ['exec store', 'exec store-1.0', false],
  ['exec store', 'exec store-copy', false],
  ['exec store', 'exec store --sync', false],
  ['./store', './store', false],
  ['$PWD/store', '$PWD/store', false],
  ['PATH=.:$PATH store', 'PATH=.:$PATH store', false],
  ['store store.conf', 'store store.conf', false],
  ['store --include conf.d', 'store --include conf.d', false],
  ['reads-file', 'reads-file', false],
  ['runtime main.py', 'runtime main.py', false],
  ['runtime same.py', 'runtime same.py', false],
  ['runtime -m pkg.server', 'runtime -m pkg.server', false],
  ['runtime main:app', 'runtime main:app', false],
  ['runtime -jar app-*.jar', 'runtime -jar app-*.jar', false],
  ['npm start', 'npm start', true],
  ['wrapper', 'wrapper', false],
])('"%s" and "%s" are one build: %s', async (now, old, answer) => {
  expect(await isOneBuild([`nodes: 1\nprocess: ${now} {port}`, `nodes: 1\nprocess: ${old} {port}`])).toBe(answer);
});

test.each([
  ['once: cp store.conf {data}', 'once: cp store.conf {data}', false],
  ['once: cp same.conf {data}', 'once: cp same.conf {data}', true],
  ['prepare: POST /sync/on', 'prepare: POST /sync/off', false],
  ['environment: { SYNC: "1" }', 'environment: { SYNC: "0" }', false],
])('one program with "%s" and with "%s" is one build: %s', async (now, old, answer) => {
  const keys = 'nodes: 1\nprocess: store {port} {data}';
  expect(await isOneBuild([`${keys}\n${now}`, `${keys}\n${old}`])).toBe(answer);
});

test.each([
  ['npm start', 'npm start', 'bin/store', 'bin/store', true],
  ['npm start', 'npm start', 'new/main.py', 'old/main.py', false],
  ['npm start', 'npm start', 'new/main.py', 'new/main.py', true],
  ['npm start', 'make run', 'bin/store', 'bin/store', true],
  ['runtime main.py', 'runtime main.py', 'bin/store', 'bin/store', true],
  ['SYNC=1 store', 'SYNC=0 store', 'bin/store', 'bin/store', false],
  ['store store.conf', 'store store.conf', 'bin/store', 'bin/store', false],
])('"%s" and "%s", which were seen to run %s and %s, are one build: %s', async (now, old, own, other, answer) => {
  const keys = [`nodes: 1\nprocess: ${now} {port}`, `nodes: 1\nprocess: ${old} {port}`] as const;
  expect(await isOneBuild(keys, undefined, [own, other])).toBe(answer);
});

test.each([
  ['runtime a.js', 'npm start', 'alike', true],
  ['runtime a.js', 'npm start', 'titled', true],
  ['runtime a.js', 'sh -c "runtime a.js"', 'titled', true],
  ['runtime a.js', 'runtime a.js --sync', 'titled', false],
  ['runtime a.js', 'SYNC=1 npm start', 'alike', false],
  ['runtime a.js', 'npm start', 'other', false],
] as const)('in one image, "%s" and "%s" with %s servers are one build: %s', async (now, old, seen, answer) => {
  const keys = (command: string, tag = 'a'): string => `nodes: 1\nport: 80\nimage: kv:${tag}\ncommand: ${command}`;
  expect(await isOneBuild([keys(now), keys(old)], undefined, undefined, seen)).toBe(answer);
  expect(await isOneBuild([keys(now), keys(old, 'b')], undefined, undefined, seen)).toBe(false);
});

test('two names are one image only if the runs have had the same id', async () => {
  const keys = (tag: string, more = ''): string => `nodes: 1\nport: 80\nimage: kv:${tag}\ncommand: store ${more}`;
  const ids = { n1: 'sha256:a' };
  expect(await isOneBuild([keys('a'), keys('a')])).toBe(true);
  expect(await isOneBuild([keys('a'), keys('b')])).toBe(false);
  expect(await isOneBuild([keys('a'), keys('b')], ids)).toBe(true);
  expect(await isOneBuild([keys('a'), keys('b', '--sync')], ids)).toBe(false);
});
