/** Whether the code under test has changed. Pure. */
import { isSameCommit } from '#foundation';
import type { SystemVersion } from '#interfaces';
import { areHashesComparable } from '#upgrade';
import type { NightRecord } from '../night.ts';

/** A bug that stays open may show on a further build in each night. */
const buildsMax = 1000;

/** The versions that a command has tested. That of the built-in node is Ballotproof's own. A killed command has told none. */
export function buildOf({ systems, ownCommit }: NightRecord): readonly SystemVersion[] {
  if (systems?.length !== 0) return systems ?? [];
  return [{ name: '', ...(ownCommit !== undefined && { commit: ownCommit }) }];
}

/** A field that one side does not know, such as the commit outside of Git, does not count as a change. */
export function isAmong(record: NightRecord, builds: readonly SystemVersion[]): boolean {
  return builds.length === 0 || buildOf(record).every((own) => builds.some((one) => isLike(own, one)));
}

/** The same, but for a commit that has left the hash of the build alone. That hash cannot see all files, so such a commit may still be a fix. */
export function looksAmong(record: NightRecord, builds: readonly SystemVersion[]): boolean {
  const hasHash = ({ build }: SystemVersion): boolean =>
    build !== undefined && builds.some((one) => one.build === build);
  return isAmong(record, builds) || buildOf(record).every(hasHash);
}

/** A build replaces those that look like it, so that later changes show in all its fields. */
export function withBuilds(
  builds: readonly SystemVersion[],
  records: readonly NightRecord[],
): readonly SystemVersion[] {
  return [...new Map(records.flatMap(buildOf).map((one) => [JSON.stringify(one), one])).values()]
    .reduce((all, own) => {
      const like = all.filter((one) => isLike(own, one));
      return [Object.assign({}, ...like, own) as SystemVersion, ...all.filter((one) => !like.includes(one))];
    }, builds)
    .slice(0, buildsMax);
}

function isLike(one: SystemVersion, other: SystemVersion): boolean {
  const keys = ['name', 'commit', 'version', 'image', 'build'] as const;
  const isEqual = (key: (typeof keys)[number]): boolean => {
    if (key === 'commit') return isSameCommit(one.commit, other.commit);
    return one[key] === other[key] || (key === 'build' && !areHashesComparable(one, other));
  };
  return keys.every((key) => one[key] === undefined || other[key] === undefined || isEqual(key));
}
