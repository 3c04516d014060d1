import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { places } from '#simulator';
import { repeatedVariables } from './repeated-variables.ts';

const home = realpathSync(suiteFolder('ballotproof-variables-'));
for (const build of ['bin', 'fixed']) {
  mkdirSync(join(home, build));
  writeFileSync(join(home, build, 'server'), build);
}

const searchPaths = { PATH: `${places.home}/bin:/opt/tools`, GEM_HOME: '/opt/gems' };
const stored = { searchPaths, folders: { home: '/home/ci', project: null }, files: { '/home/ci/bin/server': '' } };
const folders = { home, project: null };

test('a replay has the stored variables if the programs are here', () => {
  expect(repeatedVariables({ PATH: '/nowhere', JAVA_HOME: '/opt/java' }, stored, folders)).toEqual(searchPaths);
});

test('it has the PATH of the user if that leads to another build', () => {
  const PATH = `${places.home}/fixed`;
  expect(repeatedVariables({ PATH }, stored, folders)).toEqual({ ...searchPaths, PATH });
});

test('it has the variables of the user if a file is missing', () => {
  const own = { PATH: '/usr/bin' };
  expect(repeatedVariables(own, stored, { ...folders, home: null })).toEqual(own);
});

test.each([
  ['/opt/build', '/opt/build/server'],
  ['$PATH/server', '$PATH/server'],
])('the folder %s, which is not here, becomes the one in which the user has its program', (folder, file) => {
  const run = { ...stored, searchPaths: { PATH: `/unused:${folder}:/usr/bin` }, files: { [file]: '' } };
  expect(repeatedVariables({ PATH: `/opt/other:${places.home}/bin` }, run, folders)).toEqual({
    PATH: `/unused:${places.home}/bin:/usr/bin`,
  });
});
