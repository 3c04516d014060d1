/** What one night adds to one bug, and whether that fixes it. Pure. */
import { findingsIn, hasVerdict, type NightRecord, urgency } from '../night.ts';
import type { Branch, Bug, Fix, Moment, Tally } from './bug.ts';
import { buildOf, isAmong, looksAmong, withBuilds } from './builds.ts';
import { progressOfRuns, progressOfTest } from './progress.ts';
import { testAfter } from './test-after.ts';
import {
  branchOf,
  commandsOf,
  fixIn,
  hasShown,
  isOn,
  type NightBuilds,
  type TestedBuild,
  testedBuild,
  withoutPasses,
} from './tested-build.ts';
import { testsOfWork, withWork } from './work-after.ts';

/** Each finding of `records` has the id of its bug. `passedRuns`: in earlier nights. `isListed`: the suite or a definition lists the bug as known. */
export type BugNight = NightBuilds &
  Readonly<{
    startedAt: string;
    records: readonly NightRecord[];
    passedRuns: Readonly<Record<string, number>>;
    /** The records of its explanation and of the search for its commit. */
    work: readonly NightRecord[];
    isListed: boolean;
  }>;

/** For a bug that is open. */
export function bugAfter(before: Bug, night: BugNight): Bug {
  const { startedAt, records } = night;
  const seen = findingsIn(records).filter(({ bug }) => bug === before.id);
  const [sighting = before.sighting] = seen
    .filter((one) => one.retests === undefined)
    .toSorted((one, other) => urgency(other) - urgency(one) || Number(!!other.test) - Number(!!one.test));
  const commands = new Set([...commandsOf(before), ...seen.map(({ command }) => command)]);
  const tested = testedBuild(before, night, commands);
  const own = records.filter((one) => commands.has(one.command) && !one.retests && hasVerdict(one));
  const found = [...seen.flatMap(({ test }) => test ?? []), ...testsOfWork(before, night.work)];
  const hashes = new Set([before.test ?? [], found].flat().map(({ hash }) => hash));
  const retests = records.filter((one) => hashes.has(one.retests ?? ''));
  // An id may be another one in a shard, or before the last findings of a night. The test file ties a search to its bug.
  const work = night.work.filter((one) => one.work?.job !== 'search' || hashes.has(one.work.search.test));
  // A failing test file shows that the builds of its time have the bug.
  const failing = seen.find((one) => hashes.has(one.retests ?? ''));
  const isShown = (one: NightRecord): boolean => failing !== undefined && failing.resumedAt === one.resumedAt;
  const ofOwn = [...new Map(own.map((one) => [`${one.resumedAt} ${one.command}`, one])).values()];
  const builds = withBuilds(before.builds, [
    ...seen,
    ...ofOwn.filter((one) => isShown(one) || isAmong(one, before.builds)),
  ]);
  const isAffected = seen.length > 0 || hasShown(tested, builds);
  const isSameBuild = isAffected || tested.latest.some((one) => looksAmong(one, builds));
  // Passes add up along one branch, as long as no commit brings the old programs back. A sighting ends them, unless it is on another one.
  const isRolledBack = isSameBuild && !isAffected && before.isSameBuild === false;
  const isOtherBranch = isRolledBack || (before.passedOn !== null && isOn(tested, before.passedOn) === false);
  const bug = (isOtherBranch ? !isAffected : seen.length > 0) ? withPassesEnded(before, isOtherBranch) : before;
  const [urgent] = seen.toSorted((one, other) => urgency(other) - urgency(one));
  const isTried = (one: NightRecord): boolean =>
    one.kind === 'regression' && (one.expects === before.fingerprint || commands.has(one.command));
  const after: Bug = {
    ...withWork(bug, [...work, ...retests]),
    ...claimsAfter(bug, tested, { isSeen: seen.length > 0, isAffected }),
    last: urgent === undefined ? bug.last : momentOf(urgent, startedAt),
    sighting: urgent === undefined ? sighting : kept(sighting, urgent),
    isRetried:
      seen.length === 0 &&
      (bug.isRetried || retests.length > 0 || records.some((one) => isTried(one) && hasVerdict(one))),
    builds,
    isAffected,
    isSameBuild: tested.latest.length === 0 ? null : isSameBuild,
    tallies: [...commands].flatMap((command) => tallyAfter({ ...bug, builds }, command, night, seen.length > 0) ?? []),
    trend: [...bug.trend.slice(0, -1), records.filter((record) => hasSighting(record, bug)).length],
    test: testAfter(bug.test, { found, retests, seen, isAffected }),
  };
  if (isAffected || tested.latest.length === 0) return after;
  const branch = branchOf(tested, after);
  const earlier = fixIn(tested, after);
  const proof =
    earlier ??
    proofOfFix(
      after,
      own.some(({ verdict }) => verdict === 'valid'),
    );
  if (proof === null) return { ...after, passedOn: branch };
  const fix = earlier ?? { ...proof, ...branch, builds: tested.latest.flatMap(buildOf) };
  const fixed = { at: startedAt, commit: fix.commit, by: fix.by, passes: fix.passes };
  const fixes = earlier === undefined ? [fix, ...after.fixes] : after.fixes;
  return { ...after, state: 'fixed', fixed, fixes, passedOn: null, declared: null };
}

export function momentOf(record: NightRecord, at: string): Moment {
  return { at, commit: buildOf(record)[0]?.commit ?? null };
}

/** The runs of a command that count for a rate. */
export function passedIn({ kind, isRepetition, isCutOff, shown, verdict }: NightRecord): number {
  if (kind !== 'test' || isRepetition === true || isCutOff === true) return 0;
  return shown?.evidence.runs.passed ?? Number(verdict === 'valid');
}

/** The steps of a doubtful test may be those of another bug, so it needs `hasOwnPass`: a pass of a test that has shown this one. */
function proofOfFix(bug: Bug, hasOwnPass: boolean): Pick<Fix, 'by' | 'passes'> | null {
  const ofTest = progressOfTest(bug);
  if (ofTest !== null && ofTest.passes >= ofTest.needed && (bug.test?.isDoubtful !== true || hasOwnPass))
    return { by: 'test', passes: ofTest.passes };
  const { passes, needed } = progressOfRuns(bug);
  return passes >= needed ? { by: 'runs', passes } : null;
}

/** A sighting refutes each fix that its build has, whether runs have shown it or a commit declares it. Then the bug is back. */
function claimsAfter(
  bug: Bug,
  tested: TestedBuild,
  { isSeen, isAffected }: Readonly<Record<'isSeen' | 'isAffected', boolean>>,
): Pick<Bug, 'state' | 'fixes' | 'declared' | 'refuted'> {
  const isOld = hasShown(tested, bug.builds);
  const isIn = (branch: Branch): boolean => isOn(tested, branch) ?? !isOld;
  // If Git finds the declaring commit and no longer its claim, that commit is reverted.
  const isUntold = (commit: string): boolean => !isOld && isOn(tested, { commit, without: [] }) === null;
  const { declares = [], unchecked = [] } = tested.history ?? {};
  const declaring = [
    ...[...declares, ...(isSeen ? unchecked : [])].flatMap((one) => (one.bug === bug.id ? one.commit : [])),
    ...(bug.declared !== null && isUntold(bug.declared) ? [bug.declared] : []),
  ].filter((commit) => !bug.refuted.includes(commit));
  const { state, refuted } = bug;
  if (!isSeen) return { state, refuted, fixes: bug.fixes, declared: isAffected ? null : (declaring[0] ?? null) };
  const fixes = bug.fixes.filter((fix) => fix !== fixIn(tested, bug) && !isIn(fix));
  const isBack = fixes.length < bug.fixes.length || declaring.includes(bug.declared ?? '');
  return {
    state: isBack && state === 'open' ? 'back' : state,
    refuted: [...new Set([...refuted, ...declaring])],
    fixes,
    declared: null,
  };
}

/** The runs that have passed on the way to a sighting have had the bug, so they lower its rates. Those of another branch say nothing. */
function withPassesEnded(bug: Bug, isOtherBranch: boolean): Bug {
  if (isOtherBranch) return withoutPasses(bug);
  const { test, tallies } = bug;
  return withoutPasses({
    ...bug,
    tallies: tallies.map((one) => ({ ...one, runs: one.runs + one.passes })),
    test: test && { ...test, runs: test.runs + test.passes },
  });
}

function tallyAfter(bug: Bug, command: string, night: BugNight, isSeen: boolean): Tally | undefined {
  let tally = bug.tallies.find((one) => one.command === command);
  let passed = 0;
  // A hunt avoids the trigger of a known bug.
  const isAvoided = command.startsWith('hunt') && (night.isListed || bug.sighting.standing === 'known');
  for (const record of night.records.filter((one) => one.command === command && one.kind === 'test')) {
    const isHit = hasSighting(record, bug) && record.isRepetition !== true;
    // A run with only an alarm counts as passed, and may be the hit itself.
    const isOwnPass = isHit && record.shown?.evidence.runs.failed === 0;
    const passes = isAvoided && !isHit ? 0 : Math.max(0, passedIn(record) - Number(isOwnPass));
    if (tally === undefined) {
      passed += passes;
      const before = (night.passedRuns[command] ?? 0) + passed;
      if (isHit) tally = { command, hits: 1, before, beforeThatNight: passed, runs: 0, passes: 0 };
    } else if (isSeen || isAmong(record, bug.builds))
      tally = { ...tally, hits: tally.hits + Number(isHit), runs: tally.runs + passes + Number(isHit) };
    else tally = { ...tally, passes: tally.passes + passes };
  }
  return tally;
}

function hasSighting(record: NightRecord, { id }: Bug): boolean {
  return record.bug === id || record.moreFindings?.some(({ bug }) => bug === id) === true;
}

/** The ledger needs no evidence of a sighting. Its standing is that of the `urgent` one, which may be from the test file. */
function kept(sighting: NightRecord, { standing, entry }: NightRecord): NightRecord {
  const {
    shown: _shown,
    test: _test,
    history: _history,
    morePassed: _passed,
    listed: _listed,
    standing: _standing,
    entry: _entry,
    ...rest
  } = sighting;
  return { ...rest, ...(standing && { standing }), ...(entry && { entry }) };
}
