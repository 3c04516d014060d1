import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { readHistory } from './read-history.ts';

function repository() {
  const folder = testFolder('ballotproof-history-');
  const own = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', '-c', 'commit.gpgsign=false'];
  const git = (...args: readonly string[]): string => execaSync('git', [...own, ...args], { cwd: folder }).stdout;
  const commit = (message: string): string => {
    git('commit', '--allow-empty', '-qm', message);
    return git('rev-parse', 'HEAD');
  };
  git('init', '-q');
  return { folder, git, commit };
}

test('Git tells the trailers and the ancestors of a commit, and a shallow clone does not claim to lack one', async () => {
  const { folder, git, commit } = repository();
  const first = commit('Fixes: 111111 is only a subject').slice(0, 7);
  const fix = commit('Mend it\n\nfixes: #9c41ab, 5722cd.\nFixes: 0123456789ab ("a commit")');
  const later = commit('Go on').slice(0, 7);
  expect(await readHistory(folder, `${fix}+`, [first, later, 'abcdef0'])).toEqual({
    commit: `${fix}+`,
    has: [first],
    lacks: [later, 'abcdef0'],
    precedes: [later],
    declares: ['9c41ab', '5722cd'].map((bug) => ({ bug, commit: fix })),
  });
  git('clone', '-q', '--depth=1', `file://${folder}`, 'shallow');
  expect(await readHistory(join(folder, 'shallow'), later, [first])).toMatchObject({
    has: [],
    lacks: [],
    isShallow: true,
  });
  expect(await readHistory(folder, 'abcdef0', [first])).toBeNull();
});

test('a very long history still tells which commits it has', async () => {
  const { folder, git } = repository();
  const entry = 'commit refs/heads/long\ncommitter Test <test@example.org> 0 +0000\ndata 0\n';
  execaSync('git', ['fast-import', '--quiet'], { cwd: folder, input: entry.repeat(20_010) });
  const [first = '', tested = '', later = ''] = git('rev-parse', 'long~20009', 'long~1', 'long').split('\n');
  expect(await readHistory(folder, tested, [first, later])).toMatchObject({ has: [first], lacks: [later] });
});

test('a commit whose change is undone declares no fix', async () => {
  const { folder, git, commit } = repository();
  mkdirSync(join(folder, 'system'));
  const change = (file: string, text: string, message: string): string => {
    writeFileSync(join(folder, file), text);
    git('add', '--all');
    return commit(message);
  };
  const declaredAt = async (at: string) => (await readHistory(join(folder, 'system'), at, []))?.declares;
  change('lock [1].c', 'wrong', 'Begin');
  const fix = change('lock [1].c', 'right', 'Mend it\n\nFixes: 9c41ab');
  change('README', 'text', 'Explain it');
  expect(await declaredAt(change('lock [1].c', 'wrong', 'Take it back'))).toEqual([]);
  expect(await declaredAt(change('lock [1].c', 'right', 'Try again'))).toEqual([{ bug: '9c41ab', commit: fix }]);
  git('revert', '--no-edit', fix);
  expect(await declaredAt(change('lock [1].c', 'wrong, with a comment', 'Explain more'))).toEqual([]);
});
