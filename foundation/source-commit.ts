import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { packageRoot } from './file-as-run.ts';
import { orElse } from './or-else.ts';

/** The code that this process has loaded does not change, so git is asked once. */
let ofCheckout: Promise<string | null> | undefined;

/** The commit of Ballotproof's own sources, as `commitOf` writes it. An installed package contains the commit that it was built from. */
export async function sourceCommit(): Promise<string | null> {
  // An installed package is inside another project, whose commit would be wrong.
  if (!existsSync(new URL('.git', packageRoot))) return orElse(packedCommit, null);
  // In a hook of another repository, GIT_DIR would lead git there.
  ofCheckout ??= commitOf(fileURLToPath(packageRoot), ['--git-dir=.git', '--work-tree=.']);
  return ofCheckout;
}

/** The commit of the repository that tracks `folder`, followed by `+` if tracked files have changed; null: git does not know it. */
export async function commitOf(folder: string, gitOptions: readonly string[] = []): Promise<string | null> {
  const git = (...args: readonly string[]): Promise<string | null> =>
    promisify(execFile)('git', ['--no-optional-locks', '-C', folder, ...gitOptions, ...args], { timeout: 5000 }).then(
      ({ stdout }) => stdout.trim(),
      () => null,
    );
  const [head, changes] = await Promise.all([
    // This fails if the commit does not have the folder, such as one in `node_modules`.
    git('rev-parse', 'HEAD:./').then((tree) => tree && git('rev-parse', '--short', 'HEAD')),
    git('status', '--porcelain', '-uno'),
  ]);
  return head === null || changes === null ? null : `${head}${changes === '' ? '' : '+'}`;
}

/** Written by `dev/scripts/bundle.mjs`. */
function packedCommit(): string | null {
  const { commit } = JSON.parse(readFileSync(new URL('dist/commit.json', packageRoot), 'utf8')) as {
    commit: string | null;
  };
  return commit;
}
