/** How the build of a night stands to a bug: whether it has shown it, and whether it has a fix. Pure. */
import { isSameCommit } from '#foundation';
import type { SystemVersion } from '#interfaces';
import { type History, hasVerdict, type NightRecord } from '../night.ts';
import { type Branch, type Bug, type Fix, isOpen } from './bug.ts';
import { buildOf, isAmong } from './builds.ts';

/** `latest`: the last record of each command that has told its build. `histories`: what Git knows about these builds. */
export type NightBuilds = Readonly<{ latest: readonly NightRecord[]; histories: readonly History[] }>;

/** `latest`: the records that stand for the build. Without `isOwn`, no test of the bug has run, so they are other tests of its system. */
export type TestedBuild = Readonly<{ latest: readonly NightRecord[]; isOwn: boolean; history: History | undefined }>;

export function nightBuilds(records: readonly NightRecord[]): NightBuilds {
  const telling = records.filter((one) => hasVerdict(one) || (one.retests !== undefined && one.systems?.[0]));
  return {
    latest: [...new Map(telling.map((one) => [one.retests ?? one.command, one])).values()],
    histories: records.flatMap(({ history }) => history ?? []),
  };
}

/** The commands of the suite that have shown the bug. */
export function commandsOf({ sighting, tallies }: Pick<Bug, 'sighting' | 'tallies'>): ReadonlySet<string> {
  return new Set([sighting, ...tallies].map(({ command }) => command));
}

/** Its tests may have different builds, such as two versions of one system. */
export function testedBuild(
  bug: Bug,
  night: NightBuilds,
  commands: ReadonlySet<string> = commandsOf(bug),
): TestedBuild {
  const own = night.latest.filter((one) => commands.has(one.command) && one.retests === undefined);
  const isOfSystem = ({ name }: SystemVersion): boolean => bug.builds.some((one) => one.name === name);
  const latest = own.length > 0 ? own : night.latest.filter((one) => buildOf(one).some(isOfSystem));
  const commit = latest.flatMap(buildOf)[0]?.commit;
  return {
    latest,
    isOwn: own.length > 0,
    history: night.histories.findLast((one) => isSameCommit(one.commit, commit)),
  };
}

/** Another test may have other settings, and so another hash. Then only the commit can tell. */
export function hasShown({ latest, isOwn }: TestedBuild, builds: readonly SystemVersion[]): boolean {
  const isOfCommit = ({ commit = '+' }: SystemVersion): boolean =>
    !commit.endsWith('+') && builds.some((one) => isSameCommit(one.commit, commit));
  return latest.some((one) => isAmong(one, builds) || (!isOwn && buildOf(one).some(isOfCommit)));
}

/** Whether the build is on a branch; null: Git cannot tell. */
export function isOn({ history }: TestedBuild, { commit, without, isOlder }: Branch): boolean | null {
  const { has = [], lacks = [] } = history ?? {};
  if (lacks.includes(commit ?? '') || without.some((one) => has.includes(one))) return false;
  return has.includes(commit ?? '') ? isOlder !== true || isSameCommit(history?.commit, commit) : null;
}

export function branchOf({ latest, history }: TestedBuild, bug: Bug): Branch {
  const without = [...new Set(showingCommits(bug))].filter((commit) => history?.lacks.includes(commit));
  const isOlder = without.some((commit) => history?.precedes?.includes(commit));
  return { commit: latest.flatMap(buildOf)[0]?.commit ?? null, without, ...(isOlder && { isOlder }) };
}

/** The fix that the build is known to have. */
export function fixIn(tested: TestedBuild, bug: Bug): Fix | undefined {
  const { latest } = tested;
  const proven = bug.fixes.find(({ builds }) => latest.length > 0 && latest.every((one) => isAmong(one, builds)));
  if (proven !== undefined || hasShown(tested, bug.builds) || isReverted(tested, bug)) return proven;
  return bug.fixes.find((fix) => isOn(tested, fix));
}

/** A fixed bug is open again on a build that has shown it, or that lacks its fixes. If Git cannot tell, any other build has them. */
export function onTestedBuild(bug: Bug, night: NightBuilds): Bug {
  if (isOpen(bug)) return bug;
  const tested = testedBuild(bug, night);
  const isLacking = bug.fixes.length > 0 && bug.fixes.every((fix) => isOn(tested, fix) === false);
  // An old ledger may have no fix, and builds that look like any other.
  const isKnownBuild = bug.fixes.length > 0 || bug.builds.some(({ commit, build }) => commit ?? build);
  const isUnfixed = isLacking || (isKnownBuild && hasShown(tested, bug.builds)) || isReverted(tested, bug);
  if (!isUnfixed || fixIn(tested, bug) !== undefined) return bug;
  const { fixed: _fixed, ...rest } = bug;
  return { ...withoutPasses(rest), state: 'open' };
}

/** Whether a bug counts as fixed only because a shallow clone cannot tell that the build lacks the commit of its fix. */
export function isFixAssumed(bug: Bug, night: NightBuilds): boolean {
  const tested = testedBuild(bug, night);
  if (tested.history?.isShallow !== true || fixIn(tested, bug) !== undefined) return false;
  const fixes = isOpen(bug) ? [{ commit: bug.declared, without: [] }] : bug.fixes;
  // No clone has a commit with uncommitted changes.
  return fixes.some((fix) => fix.commit?.endsWith('+') === false && isOn(tested, fix) === null);
}

export function withoutPasses(bug: Bug): Bug {
  const tallies = bug.tallies.map((one) => ({ ...one, passes: 0 }));
  return { ...bug, tallies, test: bug.test && { ...bug.test, passes: 0 }, passedOn: null };
}

/** The commits about which a night has to ask Git. One with uncommitted changes is in no history. */
export function commitsToLookUp(bugs: readonly Bug[]): readonly string[] {
  const all = bugs.flatMap((bug) => [
    ...[bug.fixes, bug.passedOn ?? []].flat().flatMap(({ commit, without }) => [commit, ...without]),
    ...showingCommits(bug),
    bug.declared,
  ]);
  return [...new Set(all.flatMap((commit) => (commit === null || commit.endsWith('+') ? [] : commit)))];
}

function showingCommits({ since, last }: Bug): readonly string[] {
  return [since, last.commit].filter((commit) => commit !== null);
}

/** Whether its programs are those of a build that has shown the bug, although each fix has changed them. */
function isReverted({ latest }: TestedBuild, { builds, fixes }: Bug): boolean {
  const isOld = ({ build: hash }: SystemVersion): boolean =>
    hash !== undefined &&
    builds.some(({ build }) => build === hash) &&
    fixes.every((fix) => fix.builds.every(({ build = hash }) => build !== hash));
  return fixes.length > 0 && latest.flatMap(buildOf).some(isOld);
}
