import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { helperPrograms } from '#foundation';
import { testFolder } from '#foundation/testing';
import { ownPrograms } from './own-programs.ts';

function folderWith(names: readonly string[]): string {
  const folder = testFolder('ballotproof-programs-');
  for (const name of names) writeFileSync(join(folder, name), '');
  return folder;
}

test('workers get each listed program, from each search path', async () => {
  const names = Object.keys(helperPrograms);
  const [own, usual] = [folderWith(['addr2line']), folderWith(names)];
  const { files, warnings } = await ownPrograms([], [`${own}:${usual}`, usual]);
  expect(files).toEqual(expect.arrayContaining([join(own, 'addr2line'), ...names.map((name) => join(usual, name))]));
  expect(warnings).toEqual([]);
});

test('a program that this machine lacks is named with its package', async () => {
  const names = Object.keys(helperPrograms).filter((name) => !['objdump', 'readelf', 'javac'].includes(name));
  const { warnings } = await ownPrograms([], [folderWith(names)]);
  expect(warnings).toEqual([expect.stringMatching(/objdump, readelf.*binutils/)]);
});

/** The code that starts other programs, but never on a worker. */
const elsewhere = [
  // They serve real nodes.
  'harness/cluster/docker/',
  'harness/cluster/process/',
  'harness/cluster/remote-command.ts',
  'harness/cluster/injectors/',
  // Workers refuse Compose files.
  'harness/cluster/compose/',
  // The user's machine does this before a worker starts.
  'harness/cluster/simulated/debian-unpack.ts',
  'harness/cluster/check-machine.ts',
  'harness/cluster/remote/',
  'harness/doctor/',
  'harness/search/workers/',
  // A worker has no repository, and needs no commit.
  'foundation/call-git.ts',
  'harness/nightly/commit-search/',
];

test('code that a worker runs starts no program that is not listed', () => {
  const root = join(import.meta.dirname, '../../..');
  const folders = 'checker cli definitions foundation harness interfaces nemesis simulator systems workloads'.split(
    ' ',
  );
  const sources = folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`),
    )
    .filter((path) => /(?<!\.test)\.ts$/.test(path) && !path.includes('/testing/'))
    .filter((path) => !elsewhere.some((place) => path.startsWith(place)));
  const starts = sources.flatMap((path) => {
    const calls = readFileSync(join(root, path), 'utf8').matchAll(
      /(?<![.\w])(?:execa|spawn|execFile|exec(?=Sync))(?:Sync)?\(\s*([^,]+),/g,
    );
    return Array.from(calls, ([, program]) => ({ path, program }));
  });
  // `unshare` is a listed name or its usual path.
  const sent = /^(?:helperProgram\(.+\)|process\.execPath|'\/bin\/sh'|unshare)$/;
  expect(starts.filter(({ program = '' }) => !sent.test(program))).toEqual([]);
  expect(starts).toContainEqual({ path: 'simulator/disk/data-archive.ts', program: "helperProgram('tar')" });
});
