import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { packageRoot } from '#foundation';

/**
 * The commit of Ballotproof's own sources, followed by `+` if they have uncommitted changes; null without git. An installed
 * package contains the commit that it was built from.
 */
export async function sourceCommit(): Promise<string | null> {
  // An installed package is inside another project, whose commit would be wrong.
  if (!existsSync(new URL('.git', packageRoot))) return packedCommit();
  const [head, changes] = await Promise.all([
    git('rev-parse', '--short', 'HEAD'),
    git('status', '--porcelain', '-uno'),
  ]);
  if (head === null) return null;
  return `${head.trim()}${changes === null || changes === '' ? '' : '+'}`;
}

/** The output of git, or null if it fails. */
async function git(...args: readonly string[]): Promise<string | null> {
  const command = ['-C', fileURLToPath(packageRoot), ...args];
  return promisify(execFile)('git', command, { timeout: 5000 }).then(
    ({ stdout }) => stdout,
    () => null,
  );
}

/** Written by `dev/scripts/bundle.mjs`. */
function packedCommit(): string | null {
  const { commit } = JSON.parse(readFileSync(new URL('dist/commit.json', packageRoot), 'utf8')) as {
    commit: string | null;
  };
  return commit;
}
