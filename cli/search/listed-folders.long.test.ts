import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { tinyStore } from '../testing/tiny-store.ts';

/** The simulator treats /tmp in its own way, whatever `TMPDIR` is. */
function folderInTmp(): string {
  const folder = realpathSync(mkdtempSync('/tmp/ballotproof-listed-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test('a node that lists the folders above it repeats while /tmp changes, and replay names a folder of the project that has changed', {
  tags: ['simulator', 'cc'],
}, async () => {
  using store = tinyStore(callBallotproof);
  const [project, named] = [folderInTmp(), folderInTmp()];
  cpSync(dirname(store.build('plain', [])), project, { recursive: true });
  const system = join(project, 'tiny.yaml');
  writeFileSync(system, readFileSync(system, 'utf8').replace('exec ', `ls . ${named}; ls ..; exec `));
  const options = '--environment sim --nemesis none --time-limit 1 --seed 1'.split(' ');
  await store.call('run', 'register', '--system', system, ...options);
  const run = realpathSync(join(store.folder, 'store/latest'));
  const replay = async (): Promise<unknown> => JSON.parse((await store.call('replay', run, '--json')).stdout);
  const [, above = ''] = readFileSync(join(run, 'nodes/n1/node.log'), 'utf8').split(`${named}:`);
  expect(above).toContain(named.replace('/tmp/', ''));

  folderInTmp();
  // This name is in the listing, but `ls` does not print it.
  writeFileSync(join(project, '.hidden'), '');
  expect(await replay()).toMatchObject({ isSame: true, changed: [] });

  writeFileSync(join(project, 'notes.txt'), '');
  expect(await replay()).toMatchObject({ isSame: false, changed: [`the names in the folder ${project} have changed`] });
});
