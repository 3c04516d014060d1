import { execaSync } from 'execa';

/** The files that were changed, added or deleted, in commits or not, since the checkout left its upstream or else `main`. */
export function changedFiles(root: string): string[] {
  const git = execaSync({ cwd: root });
  const base = ['@{upstream}', 'origin/main', 'main']
    .map((branch) => git({ reject: false })`git merge-base HEAD ${branch}`.stdout)
    .find(Boolean);
  const tracked = git`git diff -z --name-only --no-renames ${base ?? 'HEAD'} --`;
  const untracked = git`git ls-files -z --others --exclude-standard`;
  return (tracked.stdout + untracked.stdout).split('\0').filter(Boolean);
}
