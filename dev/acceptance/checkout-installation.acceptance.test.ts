import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';

// A copy of the checkout whose sources may be edited.

const root = join(import.meta.dirname, '../..');
const leftOut = ['node_modules', 'dist', 'store', '.git'];
let checkout = '';

beforeAll(() => {
  checkout = mkdtempSync(join(tmpdir(), 'ballotproof-checkout-'));
  cpSync(root, checkout, { recursive: true, filter: (path) => !leftOut.includes(relative(root, path)) });
  symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'));
});

afterAll(() => rmSync(checkout, { recursive: true, force: true }));

test('a command runs the current sources, and rebuilds bundles only when a source has changed', async () => {
  expect(await run('bin/ballotproof.mjs', 'list')).toMatch(/^register /m);
  const record = join(checkout, 'dist/sources.json');
  expect(readFileSync(record, 'utf8')).toContain('"foundation/style.css"');
  const madeMs = statSync(record).mtimeMs;
  await run('bin/ballotproof.mjs', 'list');
  expect(statSync(record).mtimeMs).toBe(madeMs);

  writeFileSync(
    join(checkout, 'use.mjs'),
    `import { checkSetting } from 'ballotproof/quorums'; console.log(typeof checkSetting);`,
  );
  expect(await run('use.mjs')).toBe('function');

  const source = join(checkout, 'cli/list.ts');
  writeFileSync(
    source,
    readFileSync(source, 'utf8').replace('process.stdout.write(', "process.stdout.write('edited ' + "),
  );
  expect(await run('use.mjs')).toContain('The library in dist is older than the sources of this checkout.');
  expect(await run('bin/ballotproof.mjs', 'list')).toMatch(/^edited /);
  expect(await run('use.mjs')).toBe('function');
});

test('packing leaves `dist` alone, which other commands are reading, and drops the types of removed sources', async () => {
  const dist = join(checkout, 'dist');
  const changeTimes = (): ReadonlyMap<string, number> => {
    const names = ['.', ...readdirSync(dist, { recursive: true, encoding: 'utf8' })];
    return new Map(names.map((name) => [name, statSync(join(dist, name)).ctimeMs]));
  };
  const removed = join(dist, 'types/removed.d.ts');
  mkdirSync(dirname(removed), { recursive: true });
  writeFileSync(removed, '');
  await run('dev/scripts/prepare.mjs');
  const before = changeTimes();
  expect(before.has('types/checker/index.d.ts')).toBe(true);
  expect(before.has('types/removed.d.ts')).toBe(false);
  expect(await run('dev/scripts/pack.mjs')).toMatch(/\.tgz$/);
  expect(changeTimes()).toEqual(before);
});

/** Runs a program of the checkout and returns its output. */
async function run(...args: readonly string[]): Promise<string> {
  const { all } = await execa(process.execPath, args, { cwd: checkout, reject: false, all: true });
  return all;
}
