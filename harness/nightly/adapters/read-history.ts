import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { callGit, commandWords, orElse } from '#foundation';
import { declaredIds } from '../declared-ids.ts';
import type { History } from '../night.ts';
import { revertedCommits } from '../reverted-commits.ts';

/** Null: Git has failed. */
type Git = (...args: readonly string[]) => Promise<string | null>;

const gitTimeoutMs = 10_000;
/** The messages of so many commits are read. */
const commitsMax = 20_000;
const declarationsMax = 200;

/**
 * What Git knows about the history of a tested commit: which of the `asked` commits it has, and the fixes of `bugs` that its messages declare,
 * unless they are reverted. A shallow clone cannot tell that it lacks a commit. Null: the repository in `folder` does not have the commit,
 * or Git did not answer in time.
 */
export async function readHistory(
  folder: string,
  commit: string,
  { asked, bugs }: Readonly<Record<'asked' | 'bugs', readonly string[]>>,
): Promise<History | null> {
  const name = /^([\da-f]{4,64})\+?$/.exec(commit)?.[1];
  if (name === undefined) return null;
  const git: Git = async (...args) => {
    const { output, failure } = await callGit(folder, args, { timeoutMs: gitTimeoutMs });
    return failure === null ? output : null;
  };
  const [log, shallow] = await Promise.all([
    git('log', '--no-show-signature', `--max-count=${commitsMax}`, '-z', '--format=%H %P:%B', `${name}^{commit}`, '--'),
    git('rev-parse', '--is-shallow-repository'),
  ]);
  if (log === null) return null;
  const commits = Array.from(log.matchAll(/(\w+) ([\w ]*):([^\0]*)/g), ([, hash = '', parents = '', message = '']) => ({
    hash,
    parents: parents.match(/\w+/g) ?? [],
    message,
  }));
  const has: string[] = [];
  for (const one of asked) {
    const isListed = commits.some(({ hash }) => hash.startsWith(one));
    if (isListed || (commits.length === commitsMax && (await git('merge-base', one, name))?.startsWith(one)))
      has.push(one);
  }
  const declared = commits.flatMap(({ hash, message }) => declaredIds(message).map((bug) => ({ bug, commit: hash })));
  const lacks = shallow === 'false' ? asked.filter((one) => !has.includes(one)) : [];
  const later =
    lacks.length === 0 ? '' : await git('rev-list', '--ignore-missing', '--ancestry-path', `^${name}`, ...lacks, '--');
  const precedes = lacks.filter((one) => later?.split('\n').some((hash) => hash.startsWith(one)) ?? true);
  const declares: History['declares'][number][] = [];
  const ofBugs = declared.filter(({ bug }) => bugs.includes(bug)).slice(0, declarationsMax);
  const reverted = revertedCommits(ofBugs.length === 0 ? [] : commits);
  for (const one of ofBugs)
    if (!reverted.has(one.commit) && !(await isUndone(git, { change: one.commit, later: name }))) declares.push(one);
  const unchecked = declared
    .filter(({ bug }) => !bugs.includes(bug) && /^[\da-f]+$/.test(bug))
    .slice(0, declarationsMax);
  return {
    commit,
    has,
    lacks,
    precedes,
    declares,
    ...(unchecked.length > 0 && { unchecked }),
    ...(shallow === 'true' && { isShallow: true }),
  };
}

/** Whether all files of a commit are as they were before it. Not every revert names its commit. */
async function isUndone(git: Git, { change, later }: Readonly<Record<'change' | 'later', string>>): Promise<boolean> {
  const names = await git('diff-tree', '-r', '-z', '--name-only', `${change}^`, change);
  const paths = (names ?? '').split('\0').flatMap((path) => (path === '' ? [] : `:(top,literal)${path}`));
  return paths.length > 0 && (await git('diff-tree', '-r', '--name-only', `${change}^`, later, '--', ...paths)) === '';
}

/** A folder in the repository whose commit a command tests: that of its definition, or else the working folder. */
export function folderOfSystem(command: string): string {
  const words = orElse(() => commandWords(command), []).flatMap((word) => word.split(/(?<=^--system)=/));
  const system = words.includes('--system') ? words[words.lastIndexOf('--system') + 1] : undefined;
  return system !== undefined && existsSync(system) ? dirname(system) : '.';
}
