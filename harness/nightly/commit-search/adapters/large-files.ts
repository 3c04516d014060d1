/** The files of Git LFS in a temporary checkout. */
import { lstatSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { orElse, UsageError } from '#foundation';
import { type Git, namesIn } from './repository.ts';

const pointerBytesMax = 1024;
const filter = (process: string): readonly string[] =>
  [`process=${process}`, 'smudge=', 'clean=', `required=${process !== ''}`].flatMap((one) => [
    '-c',
    `filter.lfs.${one}`,
  ]);

/** With these options, Git writes the pointer in place of each file. */
export const withoutLargeFiles: readonly string[] = filter('');

/**
 * Replaces the pointers in `folder` with their files, from the user's clone or else from its remote. A file stays a pointer if it is one in the
 * user's checkout `root`, because the user's own runs do without it. @throws UsageError if a file cannot be had
 */
export async function fillLargeFiles(folder: string, root: string | null, git: Git): Promise<void> {
  const paths = namesIn(await git(['ls-files', '-z', '--', ':(attr:filter=lfs)']));
  const wanted = paths.filter(
    (path) => isPointer(join(folder, path)) && (root === null || !isPointer(join(root, path))),
  );
  if (wanted.length === 0) return;
  const lacks = (path: string | undefined, remedy: string): UsageError =>
    new UsageError(`Git LFS did not deliver ${path}. ${remedy}`);
  await git(['lfs', 'version']).catch(() => {
    throw lacks(wanted[0], 'Install git-lfs.');
  });
  for (const path of wanted) rmSync(join(folder, path));
  const options = ['-c', 'lfs.fetchinclude=', '-c', 'lfs.fetchexclude=', ...filter('git-lfs filter-process')];
  const call = { input: wanted.join('\0'), variables: { GIT_LFS_SKIP_SMUDGE: undefined } };
  const why = await git([...options, 'checkout-index', '--force', '-u', '-z', '--stdin'], call).then(
    () => '',
    (error: Error) => ` ${error.message}`,
  );
  const missing = wanted.find((path) => isPointer(join(folder, path)) ?? true);
  if (missing !== undefined || why !== '') throw lacks(missing ?? wanted[0], `Run "git lfs fetch --all".${why}`);
}

/** Null: the file is missing. */
function isPointer(path: string): boolean | null {
  return orElse(() => {
    const status = lstatSync(path);
    if (!status.isFile() || status.size > pointerBytesMax) return false;
    return readFileSync(path, 'latin1').startsWith('version https://git-lfs.github.com/spec/');
  }, null);
}
