/** Reads the user's repository. Nothing here writes to it. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { callGit, fileTextOrNull, type GitCall, UsageError } from '#foundation';
import type { Commit, History } from '../next-step.ts';

/** `root`: its checkout, which a submodule may lack. `boundary`: the commits whose parents a shallow clone lacks. */
export type Repository = Readonly<{ root: string; gitFolder: string; objects: string; boundary: readonly string[] }>;

/** The output of Git. @throws UsageError */
export type Git = (args: readonly string[], call?: Pick<GitCall, 'input' | 'variables'>) => Promise<string>;

/** A checkout may have to download much. The signal of its search ends it earlier. */
const gitLimitsMs = { reading: 120_000, withSignal: 3_600_000 } as const;
const placeOptions = ['--absolute-git-dir', '--git-path', 'objects', '--git-path', 'shallow'];
export const shallowRemedy = 'Run "git fetch --unshallow", or give actions/checkout "fetch-depth: 0".';

/** Git in a folder, without the user's hooks. */
export function gitIn(folder: string, signal?: AbortSignal): Git {
  const own = ['-c', 'core.hooksPath=/dev/null', '-c', 'core.fsmonitor=false'];
  const timeoutMs = signal === undefined ? gitLimitsMs.reading : gitLimitsMs.withSignal;
  return async (args, call) => {
    const { output, failure } = await callGit(folder, [...own, ...args], { ...call, timeoutMs, signal });
    if (failure === null) return output;
    const command = args.find((word) => /^[a-z-]+$/.test(word) && !word.startsWith('-'));
    throw new UsageError(`"git ${command}" failed in ${folder}: ${failure}`);
  };
}

/** The output of Git for a repository. @throws UsageError */
export function git(
  { root, gitFolder }: Pick<Repository, 'root' | 'gitFolder'>,
  ...args: readonly string[]
): Promise<string> {
  const folder = existsSync(root) ? root : gitFolder;
  return gitIn(folder)([`--git-dir=${gitFolder}`, `--work-tree=${folder}`, ...args]);
}

/** The repository that has `folder`. @throws UsageError */
export async function repositoryOf(folder: string): Promise<Repository> {
  const [root = '', ...places] = (await gitIn(folder)(['rev-parse', '--show-toplevel', ...placeOptions])).split('\n');
  return withPlaces(
    root,
    places.map((path) => resolve(folder, path)),
  );
}

/** The clone of a submodule. `gitFolder` may be a file that names the folder. @throws UsageError */
export async function repositoryAt(gitFolder: string, root: string): Promise<Repository> {
  return withPlaces(
    root,
    (await git({ root, gitFolder }, 'rev-parse', ...placeOptions)).split('\n').map((path) => resolve(root, path)),
  );
}

function withPlaces(root: string, [gitFolder = '', objects = '', shallow = '']: readonly string[]): Repository {
  return { root, gitFolder, objects, boundary: fileTextOrNull(shallow)?.match(/\w+/g) ?? [] };
}

/** The paths of the files that Git has in a checkout and its submodules. @throws UsageError */
export async function trackedFiles(root: string): Promise<readonly string[]> {
  return namesIn(await gitIn(root)(['ls-files', '-z', '--recurse-submodules']));
}

/** The entries of an output with `-z`. */
export function namesIn(output: string): readonly string[] {
  return output.split('\0').filter((name) => name !== '');
}

/** The whole hash of a commit. A `+` for uncommitted changes is ignored. @throws UsageError */
export async function wholeHash(repository: Repository, name: string): Promise<string> {
  const { root, boundary } = repository;
  return git(repository, 'rev-parse', '--verify', '--end-of-options', `${name.replace(/\+$/, '')}^{commit}`).catch(
    () => {
      const remedy = boundary.length > 0 ? `The clone is shallow. ${shallowRemedy}` : 'Check the name, or fetch it.';
      throw new UsageError(`${root} has no commit "${name}". ${remedy}`);
    },
  );
}

/** @throws UsageError if `good` has `bad` in its history */
export async function historyOf(repository: Repository, bad: string, good: string | null): Promise<History> {
  const lines = await git(repository, 'rev-list', '--format=%P%x00%s', bad, '--');
  const newer = good === null ? null : new Set((await git(repository, 'rev-list', bad, `^${good}`, '--')).split('\n'));
  if (newer?.has(bad) === false) throw new UsageError('the good commit has to be older than the bad one; swap them.');
  const commits = [...lines.matchAll(/^commit (\w+)\n([\w ]*)\0([^\n]*)/gm)].map(
    ([, hash = '', parents = '', subject = '']): [string, Commit] => [
      hash,
      { parents: parents.match(/\w+/g) ?? [], subject: subject.slice(0, 100), isGood: newer?.has(hash) === false },
    ],
  );
  return new Map(commits);
}
