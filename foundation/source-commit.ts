import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { callGit } from './call-git.ts';
import { packageRoot } from './file-as-run.ts';
import { orElse } from './or-else.ts';

/** Git's own short hashes differ between clones, because they grow with the number of objects. */
const hashLength = 12;
const gitTimeoutMs = 5000;

/** The code that this process has loaded does not change, so git is asked once. */
let ofCheckout: Promise<string | null> | undefined;

/** The commit of Ballotproof's own sources, as `commitOf` writes it. An installed package contains the commit that it was built from. */
export async function sourceCommit(): Promise<string | null> {
  // An installed package is inside another project, whose commit would be wrong.
  if (!existsSync(new URL('.git', packageRoot))) return orElse(packedCommit, null);
  ofCheckout ??= commitOf(fileURLToPath(new URL('package.json', packageRoot)));
  return ofCheckout;
}

/**
 * The commit of the repository that tracks the folder of `file`. A `+` follows if the commit lacks that file, or tracked files have changed.
 * Null: git does not know it.
 */
export async function commitOf(file: string): Promise<string | null> {
  const git = async (path: string, ...args: readonly string[]): Promise<string | null> => {
    const { output, failure } = await callGit(dirname(path), args, { timeoutMs: gitTimeoutMs });
    return failure === null ? output : null;
  };
  // A link that is in Git may lead to a file that is not.
  const real = orElse(() => realpathSync(file), file);
  const [head, tracked, changes] = await Promise.all([
    // This fails if the commit does not have the folder, such as one in `node_modules`.
    git(file, 'rev-parse', 'HEAD', 'HEAD:./'),
    git(real, 'rev-parse', `HEAD:./${basename(real)}`),
    git(file, 'status', '--porcelain', '-uno'),
  ]);
  if (head === null || changes === null) return null;
  return `${head.slice(0, hashLength)}${tracked !== null && changes === '' ? '' : '+'}`;
}

/** Written by `dev/scripts/bundle.mjs`. */
function packedCommit(): string | null {
  const { commit } = JSON.parse(readFileSync(new URL('dist/commit.json', packageRoot), 'utf8')) as {
    commit: string | null;
  };
  return commit;
}
