/** Finds the commits of a history that later ones revert. Pure. */

export type LoggedCommit = Readonly<{ hash: string; parents: readonly string[]; message: string }>;

/** `git revert --reference` writes short hashes. The revert of a merge also names the parent that stays. */
const revertLine = /This reverts commit ([\da-f]{4,})\b(?:.*, reversing\s+changes made to ([\da-f]{4,}))?/g;

/** The hashes of the commits that a revert names, or that came with a merge that it names. A revert that is reverted does not count. */
export function revertedCommits(commits: readonly LoggedCommit[]): ReadonlySet<string> {
  const byHash = new Map(commits.map((commit) => [commit.hash, commit]));
  const byStart = Map.groupBy(commits, ({ hash }) => hash.slice(0, 4));
  const ancestors = (hash: string, except: ReadonlySet<string> = new Set()): ReadonlySet<string> => {
    const all = new Set([hash]);
    for (const one of all)
      for (const parent of byHash.get(one)?.parents ?? []) if (!except.has(parent)) all.add(parent);
    return all;
  };
  const changesOf = (name: string, stays: string): readonly string[] =>
    (byStart.get(name.slice(0, 4)) ?? []).flatMap(({ hash, parents }) => {
      if (!hash.startsWith(name)) return [];
      const mainline = parents.find((parent) => parent.startsWith(stays));
      return parents.length < 2 || mainline === undefined ? hash : [...ancestors(hash, ancestors(mainline))];
    });
  const reverts = commits.flatMap(({ hash, message }) => {
    const lines = [...message.matchAll(revertLine)];
    const changes = new Set(lines.flatMap(([, name = '', stays = '']) => changesOf(name, stays)));
    return changes.size === 0 ? [] : { hash, changes, isSquashed: lines.length > 1 };
  });
  // Squashed reverts may undo each other, so they bring nothing back. `inner` ends a circle of short hashes.
  const holds = (hash: string, inner: readonly string[]): boolean =>
    inner.includes(hash) ||
    !reverts.some((one) => !one.isSquashed && one.changes.has(hash) && holds(one.hash, [...inner, hash]));
  return new Set(reverts.flatMap(({ hash, changes }) => (holds(hash, []) ? [...changes] : [])));
}
