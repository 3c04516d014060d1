import { hash } from 'node:crypto';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';

const timeout = 900_000;

/** A folder with these packages of conda-forge, such as `git=2.56.0`. The first call needs `micromamba`, and installs them into the user's cache. */
export function condaPrograms(packages: readonly string[]): Promise<string> {
  const source = ['--override-channels', '--channel', 'conda-forge'];
  return cached('conda', packages, (folder) =>
    execa('micromamba', ['create', '--yes', '--prefix', folder, ...source, ...packages], { timeout }),
  );
}

/** A folder with a release of Debian that has these packages, for `in-root.sh`. The first call needs root and `mmdebstrap`. */
export function debianRoot(suite: string, packages: readonly string[]): Promise<string> {
  const options = ['--quiet', '--variant=apt', '--dpkgopt=force-unsafe-io', `--include=${packages.join(' ')}`];
  // In a namespace, its mounts cannot outlive it.
  return cached(suite, packages, (folder) =>
    execa('unshare', ['--mount', 'mmdebstrap', ...options, suite, folder], { timeout }),
  );
}

/** Programs from conda-forge know their own path, so they are installed in their final place, and a file marks them as complete. */
async function cached(
  name: string,
  packages: readonly string[],
  install: (folder: string) => Promise<unknown>,
): Promise<string> {
  const folder = join(homedir(), '.cache/ballotproof-tests', `${name}-${hash('sha256', packages.join()).slice(0, 8)}`);
  const mark = join(folder, '.complete');
  if (existsSync(mark)) return folder;
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  remove();
  mkdirSync(dirname(folder), { recursive: true });
  try {
    await install(folder);
  } catch (error) {
    remove();
    throw error;
  }
  writeFileSync(mark, '');
  return folder;
}
