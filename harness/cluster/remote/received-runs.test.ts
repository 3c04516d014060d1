import { mkdirSync, readdirSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { expect, test } from 'vitest';
import { indexReceivedRun } from '#harness/report';
import { JobPod } from './job-pod.ts';
import { ReceivedRuns } from './received-runs.ts';
import { mockCluster } from './testing/mock-cluster.ts';

/** A store with one earlier run. The lines of an archive are `folder/`, `file`, `link -> target` or `hard link => target`. */
async function machine() {
  const { folder, kubectl, podPrints } = await mockCluster();
  const home = join(folder, 'home');
  const store = join(home, 'store');
  for (const path of ['store/register/old', 'outside']) mkdirSync(join(home, path), { recursive: true });
  writeFileSync(join(store, 'register/old/plan.json'), 'own');
  symlinkSync('../outside', join(store, 'link'));
  const received = new ReceivedRuns(store);
  const all = (): readonly string[] => readdirSync(home, { recursive: true, encoding: 'utf8' }).toSorted();
  const before = all();
  const fetch = async (directories: readonly string[] | null, lines: readonly string[]): Promise<void> => {
    const archive = pack();
    for (const [name = '', arrow, linkname = ''] of lines.map((line) => line.replace('HOME', home).split(' '))) {
      if (arrow === undefined && !name.endsWith('/')) archive.entry({ name }, 'of the pod');
      else
        archive.entry({
          name,
          linkname,
          type: arrow === undefined ? 'directory' : arrow === '->' ? 'symlink' : 'link',
        });
    }
    archive.finalize();
    podPrints(gzipSync(await buffer(archive)));
    await new JobPod(kubectl, 'pod').fetch(received, directories);
  };
  return { store, received, fetch, added: () => all().filter((path) => !before.includes(path)) };
}

test.for([
  '../outside/new',
  '/etc',
  '.',
  'link/new',
  'register/old',
  'register/old/project',
  'nights/2099',
  '.git/hooks',
])('a pod cannot call %s its run', async (directory) => {
  const { fetch, added } = await machine();
  await expect(fetch([directory], [`${directory}/`, `${directory}/a`])).rejects.toMatchObject({ code: 'POD_REFUSED' });
  expect(added()).toEqual([]);
});

test.for(['register/new/../../../outside/a', 'HOME/outside/a', 'register/old/plan.json', 'register/newer/'])(
  'the archive of a run is refused if it also has %s',
  async (line) => {
    const { fetch, added } = await machine();
    await expect(fetch(['register/new'], ['register/new/', 'register/new/a', line])).rejects.toMatchObject({
      code: 'POD_REFUSED',
    });
    expect(added()).toEqual([]);
  },
);

test('the store of a controller adds only new folders, and links to them', async () => {
  const { store, received, fetch, added } = await machine();
  const run = ['register/new/', 'register/new/plan.json'];
  const links = [
    'register/new/out -> HOME/outside',
    'register/new/out/a',
    'register/new/hard => register/old/plan.json',
  ];
  const others = [
    'register/old/',
    'register/old/plan.json',
    'register/old/loss.json',
    'link/a/',
    'nights/',
    'nights/a',
  ];
  await fetch(null, ['./', ...run, ...links, ...others, 'register/new/owned.jsonl', 'a', 'latest -> register/new']);
  expect(added()).toEqual(['store/register/new', 'store/register/new/plan.json']);
  expect(readFileSync(join(store, 'register/old/plan.json'), 'utf8')).toBe('own');
  received.list(indexReceivedRun);
  expect(readlinkSync(join(store, 'latest'))).toBe('register/new');
});

test('a failing run stays if the last copy fails, and goes if the command has removed it', async () => {
  const { fetch, added } = await machine();
  await fetch(['register/new'], ['register/new/', 'register/new/plan.json']);
  await expect(fetch(null, ['../a'])).rejects.toMatchObject({ code: 'POD_REFUSED' });
  expect(added()).toEqual(['store/register/new', 'store/register/new/plan.json']);
  await fetch(null, ['./']);
  expect(added()).toEqual([]);
});
