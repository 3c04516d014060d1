import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isSameCommit } from './is-same-commit.ts';
import { commitOf } from './source-commit.ts';
import { testFolder, testRepository } from './testing/test-folder.ts';

function committed() {
  const repository = testRepository(testFolder('ballotproof-commit-'));
  const head = repository.commit('Begin', { 'tests/shop.yaml': '', '.gitignore': 'local.yaml' }).slice(0, 12);
  return { ...repository, head, of: (name: string) => commitOf(join(repository.root, 'tests', name)) };
}

test('the name of a commit does not depend on the clone', async () => {
  const { git, head, of } = committed();
  git('config', 'core.abbrev', '9');
  expect(await of('shop.yaml')).toBe(head);
});

test('a file that the commit lacks is an uncommitted change', async () => {
  const { root, write, commit, of } = committed();
  symlinkSync('local.yaml', join(root, 'tests/link.yaml'));
  const head = commit('Add a link').slice(0, 12);
  write({ 'tests/new.yaml': '', 'tests/local.yaml': '' });
  const names = ['shop.yaml', 'new.yaml', 'local.yaml', 'link.yaml'];
  expect(await Promise.all(names.map(of))).toEqual([head, `${head}+`, `${head}+`, `${head}+`]);
});

test.for([
  ['all its files', ['-R', '65533', '.'], true],
  ['its folder', ['65533', '.'], true],
  ['only the .git above the folder', ['-R', '65533', '.git'], false],
] as const)('a checkout in which another user owns %s', { tags: ['root'] }, async ([, args, isKnown]) => {
  const { root, head, of } = committed();
  execFileSync('chown', args, { cwd: root });
  expect(await of('shop.yaml')).toBe(isKnown ? head : null);
});

test.each([
  ['1af6df4', '1af6df4c09b2', true],
  ['1af6df4c0+', '1af6df4+', true],
  ['1af6df4', '1af6df4c09b2+', false],
  ['1af6df4d', '1af6df4c09b2', false],
  ['', '1af6df4', false],
  ['0.5.1', '0.5.10', false],
])('%j and %j are the same commit: %s', (one, other, isSame) => {
  expect([isSameCommit(one, other), isSameCommit(other, one)]).toEqual([isSame, isSame]);
});
