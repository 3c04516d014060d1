import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type TestRepository, testFolder, testRepository } from '#foundation/testing';
import { readHistory } from './read-history.ts';

const repository = (): TestRepository => testRepository(testFolder('ballotproof-history-'));
const about = (...asked: readonly string[]) => ({ asked, bugs: ['9c41ab', '5722cd', '111111'] });

test('Git tells the trailers and the ancestors of a commit, and a shallow clone does not claim to lack one', async () => {
  const { root: folder, git, commit } = repository();
  const first = commit('Fixes: 111111 is only a subject').slice(0, 7);
  const fix = commit('Mend it\n\nfixes: #9c41ab, 5722cd.\nFixes: 0123456789ab ("a commit")');
  const later = commit('Go on').slice(0, 7);
  expect(await readHistory(folder, `${fix}+`, about(first, later, 'abcdef0'))).toEqual({
    commit: `${fix}+`,
    has: [first],
    lacks: [later, 'abcdef0'],
    precedes: [later],
    declares: ['9c41ab', '5722cd'].map((bug) => ({ bug, commit: fix })),
  });
  git('clone', '-q', '--depth=1', `file://${folder}`, 'shallow');
  expect(await readHistory(join(folder, 'shallow'), later, about(first))).toMatchObject({
    has: [],
    lacks: [],
    isShallow: true,
  });
  expect(await readHistory(folder, 'abcdef0', about(first))).toBeNull();
});

test('a very long history still tells which commits it has', async () => {
  const { root: folder, git } = repository();
  const entry = 'commit refs/heads/long\ncommitter Test <test@example.org> 0 +0000\ndata 0\n';
  execaSync('git', ['fast-import', '--quiet'], { cwd: folder, input: entry.repeat(20_010) });
  const [first = '', tested = '', later = ''] = git('rev-parse', 'long~20009', 'long~1', 'long').split('\n');
  expect(await readHistory(folder, tested, about(first, later))).toMatchObject({ has: [first], lacks: [later] });
});

test('a commit whose change is undone declares no fix', async () => {
  const { root: folder, git, commit } = repository();
  mkdirSync(join(folder, 'system'));
  const change = (file: string, text: string, message: string): string => {
    writeFileSync(join(folder, file), text);
    git('add', '--all');
    return commit(message);
  };
  const declaredAt = async (at: string) => (await readHistory(join(folder, 'system'), at, about()))?.declares;
  change('lock [1].c', 'wrong', 'Begin');
  const fix = change('lock [1].c', 'right', 'Mend it\n\nFixes: 9c41ab');
  change('README', 'text', 'Explain it');
  expect(await declaredAt(change('lock [1].c', 'wrong', 'Take it back'))).toEqual([]);
  expect(await declaredAt(change('lock [1].c', 'right', 'Try again'))).toEqual([{ bug: '9c41ab', commit: fix }]);
  git('revert', '--no-edit', fix);
  expect(await declaredAt(change('lock [1].c', 'wrong, with a comment', 'Explain more'))).toEqual([]);
});

test('a fix survives "git merge --squash", unless the branch has reverted it', async () => {
  const { root, git, commit } = repository();
  commit('Begin');
  git('switch', '--quiet', '--create', 'locks');
  commit('Keep the lock\n\nFixes: 9c41ab', { lock: 'kept' });
  git('revert', '--no-edit', commit('Skip the cache\n\nFixes: 5722cd', { cache: 'none' }));
  git('switch', '--quiet', 'main');
  git('merge', '--squash', 'locks');
  git('commit', '--no-edit');
  const squashed = git('rev-parse', 'HEAD');
  expect((await readHistory(root, squashed, about()))?.declares).toEqual([{ bug: '9c41ab', commit: squashed }]);
});

test.each(['in full', 'by a short hash'])(
  'a revert that names a merge %s undoes only its fixes, until it is reverted',
  async (how) => {
    const { root, git, commit } = repository();
    const declared = async () =>
      (await readHistory(root, git('rev-parse', 'HEAD'), about()))?.declares.map(({ bug }) => bug).toSorted();
    const revert = (...args: readonly string[]): string => {
      git('revert', '--no-edit', ...args);
      const message = git('log', '-1', '--format=%B');
      const short = message.replaceAll(/([\da-f]{7})[\da-f]{33}/g, '$1 (A subject, 2020-01-01)');
      git('commit', '--amend', '--message', how === 'in full' ? message : short);
      return git('rev-parse', 'HEAD');
    };
    commit('Begin', { lock: 'lost\n1\n2\n3\n' });
    const older = commit('Skip the cache\n\nFixes: 5722cd', { cache: 'none' });
    git('switch', '--quiet', '--create', 'locks');
    commit('Keep the lock\n\nFixes: 9c41ab', { lock: 'kept\n1\n2\n3\n' });
    git('switch', '--quiet', 'main');
    git('merge', '--no-ff', '--no-edit', 'locks');
    const reverted = revert('--mainline=1', 'HEAD');
    commit('Go on', { lock: 'lost\n1\n2\n3\n4\n' });
    expect(await declared()).toEqual(['5722cd']);
    revert(reverted);
    expect(await declared()).toEqual(['5722cd', '9c41ab']);
    revert(older);
    commit('Cache again', { cache: 'some' });
    expect(await declared()).toEqual(['9c41ab']);
  },
);

test('a word that is the id of no bug costs no call of Git', async () => {
  const { root, commit } = repository();
  const last = commit('Free it\n\nFixes: #104711, a leaked socket');
  vi.stubEnv('GIT_TRACE', join(root, 'calls'));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await readHistory(root, last, about())).toMatchObject({ declares: [], unchecked: [{ bug: '104711' }] });
  expect(readFileSync(join(root, 'calls'), 'utf8').match(/built-in: /g)).toHaveLength(2);
});
