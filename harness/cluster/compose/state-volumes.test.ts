import { mkdirSync, realpathSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { hasOnlyUsedFolders, stateVolumes, writableFiles } from './state-volumes.ts';

test('a volume holds the state of a node unless another running service writes to it, under whatever name', () => {
  const folder = testFolder('ballotproof-volumes-');
  mkdirSync(join(folder, 'real'));
  symlinkSync('real', join(folder, 'link'));
  symlinkSync('/dev/absent', join(folder, 'dangling'));
  const services = {
    db: {
      volumes: ['/own', 'made:/made', 'read:/read', 'both:/both', `${folder}/real:/linked`, `${folder}/dangling:/new`],
      depends_on: { job: { condition: 'service_completed_successfully' } },
    },
    job: { volumes: ['made:/data', '/own'] },
    sidecar: { volumes: ['read:/read:ro', 'both:/both', `${folder}/link:/linked`] },
  };
  expect(
    stateVolumes({ file: { name: 'shop', services }, folder }, 'db').map(({ target, isShared }) => [target, isShared]),
  ).toEqual([
    ['/own', false],
    ['/made', true],
    ['/read', true],
    ['/new', false],
  ]);
});

test('a used host folder holds state too, unless it has sources or is too large', () => {
  const folder = testFolder('ballotproof-volumes-');
  for (const name of ['used', 'built', 'large']) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'file'), 'old');
  }
  truncateSync(join(folder, 'large/file'), 2 ** 30);
  const volumes = ['used', 'built', 'large', 'used/file'].map((name) => `${folder}/${name}:/${name}`);
  const file = { name: 'shop', services: { db: { build: `${folder}/built`, volumes } } };
  expect(stateVolumes({ file, folder }, 'db').map(({ target }) => target)).toEqual(['/used']);
  expect(stateVolumes({ file, folder: `${folder}/used` }, 'db')).toEqual([]);
  expect(hasOnlyUsedFolders({ file, folder }, 'db')).toBe(true);
  volumes.push('named:/data');
  expect(hasOnlyUsedFolders({ file, folder }, 'db')).toBe(false);
});

test('a mounted file gets one copy if a service may change it, unless it is huge', () => {
  const folder = realpathSync(testFolder('ballotproof-volumes-'));
  for (const name of ['changed', 'read', 'huge']) writeFileSync(join(folder, name), 'old');
  truncateSync(join(folder, 'huge'), 2 ** 30);
  symlinkSync('changed', join(folder, 'link'));
  const volumes = ['changed:/a', 'link:/b', 'read:/c:ro', 'huge:/d', 'missing:/e', '.:/f'].map(
    (text) => `${folder}/${text}`,
  );
  expect(writableFiles({ services: { db: { volumes } } })).toEqual([join(folder, 'changed')]);
});
