import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { wholeFile } from './file-content.ts';
import { UnsyncedNames } from './unsynced-names.ts';

const inodeOf = (path: string): number => ['.', 'd', 'a'].indexOf(path);

test.each([
  { changes: ['a'], synced: 'a', lost: ['a'] },
  { changes: ['a', 'a>b', 'd/c'], synced: '.', lost: ['d/c'] },
  { changes: ['d', 'd/a'], synced: 'd', lost: ['d'] },
  { changes: ['d', 'a', 'b', 'a>d/a'], synced: 'd', lost: ['b'] },
])('after $changes and a sync of $synced, a power failure undoes $lost', ({ changes, synced, lost }) => {
  const names = new UnsyncedNames();
  const undone: string[] = [];
  const add = (change: string): void => {
    const paths = change.split('>');
    names.add({ paths, folders: paths.map((path) => inodeOf(dirname(path))), undo: () => undone.push(change) });
  };
  for (const change of changes) add(change);
  const end = names.beginSync({ parts: [{ inode: inodeOf(synced), range: wholeFile }], isDataOnly: false });
  add('late');
  end();
  names.undoAll();
  expect(undone).toEqual(['late', ...lost]);
});
