/** The state of a search for the commit that brought a bug. It is plain JSON, so a ledger can keep it. Pure. */
import { counted, oneLine, sum } from '#foundation';
import type { Rate } from '#harness/search';

export type CommitSearch = Readonly<{
  /** The commit at which it begins, and one that is said to lack the bug. They are whole hashes once Git has found them. */
  bad: string;
  good: string | null;
  /** A hash of the test and the build command, for which the counts hold. */
  test: string;
  /** By the hash of the commit. */
  tallies: Readonly<Record<string, CommitTally>>;
  nextSeed: number;
  /** The first seed that has failed. Each further commit begins with it, because it often fails wherever the bug is. */
  failingSeed: number | null;
  /** Null: it has not ended. */
  end: SearchEnd | null;
  /** Why the last call could not go on, in sentences with the remedy. A later call tries again. */
  obstacle: string | null;
  /** How often in a row it has ended without an answer, while some commits had no verdict. */
  unsureEnds: number;
  /** Whether those commits have got new tries since its last end (default: false). */
  isRetrying?: true;
}>;

/** The runs on one commit. `failed` and `passed` count only new seeds, because a seed that has failed is likelier to fail. */
export type CommitTally = Readonly<{
  failed: number;
  passed: number;
  /** The tries that said nothing, such as unknown runs and those with another bug. A failed build counts several times. */
  spoiled: number;
  /** How the failing seed has ended here (default: it has not run). */
  repeated?: 'failed' | 'passed' | 'spoiled';
  /** Whether an earlier test of the bug has failed here (default: false). */
  hasFailedBefore?: true;
  /** By their kind, the runs with a violation that the test does not record (default: there were none). */
  others?: Readonly<Record<string, number>>;
  /** The runs without the steps of the test, also those without a verdict (default: none). */
  calm?: Rate;
  /** Why the last spoiled try said nothing. */
  why?: string;
}>;

/** A commit with all its runs that had a verdict. */
export type TestedCommit = Rate & Readonly<{ commit: string; subject: string }>;

export type SearchEnd =
  /** The test fails on this commit, and has passed often enough on each parent. */
  | (TestedCommit & Readonly<{ kind: 'commit'; parents: readonly TestedCommit[] }>)
  /** It fails on this commit, and those before it cannot be told apart. `good`: the nearest one that passes; null: none was found. */
  | (TestedCommit & Readonly<{ kind: 'range'; good: TestedCommit | null; why: string }>)
  /** It fails on this commit, which is the first of the history. */
  | (TestedCommit & Readonly<{ kind: 'older' }>)
  /** It has never failed on this commit, at which the search begins. */
  | (TestedCommit & Readonly<{ kind: 'absent'; why: string | null }>);

/**
 * What one `retest` has shown. It stops at its first failure. `isBroken`: the commit did not build, or its nodes did not start. `hasAllFiles`: that
 * was not for lack of the files of Git or of packages (default: false).
 */
export type TrialResult = Readonly<{
  passed: number;
  hasFailed: boolean;
  spoiled: Readonly<{ why: string; isBroken: boolean; hasAllFiles?: boolean }> | null;
  /** The number of seeds that it has used, and the last of them failed if any did. */
  seeds: number;
  /** The kinds of violation in its last run that the test does not record (default: none). */
  others?: readonly string[];
}>;

/** The next runs to make. `isCalm`: they leave the steps of the test out (default: false). */
export type Trial = Readonly<{ commit: string; seed: number; runs: number; isCalm?: true }>;

export const noRuns: CommitTally = { failed: 0, passed: 0, spoiled: 0 };
/** A commit without a verdict is skipped after this many spoiled tries, or after two failed builds. */
export const spoiledMax = 8;
/** The rate of a test file was measured on low seeds, and the file may have been chosen for failing on them. */
const firstSeed = 1_000_001;
const whyLengthMax = 200;

export function newSearch(bad: string): CommitSearch {
  return {
    bad,
    good: null,
    test: '',
    tallies: {},
    nextSeed: firstSeed,
    failingSeed: null,
    end: null,
    obstacle: null,
    unsureEnds: 0,
  };
}

/**
 * A build may have failed because a server was away. So before a search ends without an answer, the commits that had no verdict in the `earlier`
 * calls get new tries. That happens once for each end, so that short calls reach it too. Null: the end holds.
 */
export function withRetries(
  search: CommitSearch,
  end: SearchEnd,
  earlier: CommitSearch['tallies'],
): CommitSearch | null {
  if (isAnswer(end) || search.isRetrying === true) return null;
  const open = Object.entries(search.tallies).filter(
    ([commit, tally]) => lacksVerdict(tally) && lacksVerdict(earlier[commit] ?? noRuns),
  );
  const tallies = open.map(([commit, { why: _why, repeated, ...tally }]): [string, CommitTally] => [
    commit,
    { ...tally, spoiled: 0, ...(repeated !== undefined && repeated !== 'spoiled' && { repeated }) },
  ]);
  return open.length === 0
    ? null
    : { ...search, tallies: { ...search.tallies, ...Object.fromEntries(tallies) }, isRetrying: true };
}

export function withEnd({ isRetrying: _isRetrying, ...search }: CommitSearch, end: SearchEnd): CommitSearch {
  const isUnsure = !isAnswer(end) && Object.values(search.tallies).some(lacksVerdict);
  return { ...search, end, unsureEnds: isUnsure ? search.unsureEnds + 1 : 0 };
}

/** Whether more runs cannot change it. */
export function isAnswer({ kind }: SearchEnd): boolean {
  return kind === 'commit' || kind === 'older';
}

/** Another bug of a commit stays there, so its runs are not tried again. */
function lacksVerdict({ spoiled, others }: CommitTally): boolean {
  return spoiled > 0 && others === undefined;
}

/** Another test has another rate, so only the commits that have failed stay known. */
export function withTest(search: CommitSearch, test: string): CommitSearch {
  if (test === search.test) return search;
  // The part after the dash stands for the definition. With other clients or checks, a commit that has failed may pass.
  const hasSameChecks = test.split('-')[1] === search.test.split('-')[1];
  const failing = Object.entries(search.tallies).filter(([, tally]) => hasSameChecks && hasFailed(tally));
  const tallies = Object.fromEntries(
    failing.map(([commit]) => [commit, { ...noRuns, hasFailedBefore: true as const }]),
  );
  return { ...search, test, tallies, failingSeed: null, unsureEnds: 0 };
}

export function withResult(search: CommitSearch, { commit, seed, isCalm }: Trial, result: TrialResult): CommitSearch {
  const old = search.tallies[commit] ?? noRuns;
  const { passed, hasFailed: isFailure, spoiled, seeds, others = [] } = result;
  const counts = Object.fromEntries(others.map((kind) => [kind, (old.others?.[kind] ?? 0) + 1]));
  const tally: CommitTally = {
    ...old,
    ...(others.length > 0 && { others: { ...old.others, ...counts } }),
    ...(spoiled !== null && {
      spoiled: old.spoiled + (spoiled.isBroken ? spoiledMax / 2 : 1),
      why: oneLine(spoiled.why, whyLengthMax).replace(/\.?$/, '.'),
    }),
  };
  const withTally = (own: CommitTally): CommitSearch => ({ ...search, tallies: { ...search.tallies, [commit]: own } });
  if (!isFailure && passed === 0 && spoiled === null) return search;
  if (isCalm === true) {
    const { failed = 0, runs = 0 } = old.calm ?? {};
    const calm = { failed: failed + Number(isFailure), runs: runs + Math.max(1, seeds) };
    return { ...withTally({ ...old, calm }), nextSeed: seed + Math.max(1, seeds) };
  }
  if (seed === search.failingSeed)
    return withTally({ ...tally, repeated: isFailure ? 'failed' : passed > 0 ? 'passed' : 'spoiled' });
  return {
    ...withTally({ ...tally, failed: old.failed + Number(isFailure), passed: old.passed + passed }),
    nextSeed: seed + Math.max(1, seeds),
    failingSeed: search.failingSeed ?? (isFailure ? seed + seeds - 1 : null),
  };
}

export function hasFailed(tally: CommitTally): boolean {
  return rateOf(tally).failed > 0 || tally.hasFailedBefore === true;
}

/** All runs of a commit that had a verdict. */
export function rateOf({ failed, passed, repeated = 'spoiled' }: CommitTally): Rate {
  return { failed: failed + Number(repeated === 'failed'), runs: failed + passed + Number(repeated !== 'spoiled') };
}

export function runsOfSearch({ tallies }: CommitSearch): number {
  return sum(Object.values(tallies).map((tally) => rateOf(tally).runs + (tally.calm?.runs ?? 0)));
}

export function shortCommit(commit: string): string {
  return commit.slice(0, 7);
}

/** The answer, or how far the search has come. Only an end of the kind `commit` blames one. */
export function searchSentence(search: CommitSearch): string {
  const { end, obstacle, tallies } = search;
  if (end === null) {
    const sofar = `${counted(runsOfSearch(search), 'run')} on ${counted(Object.keys(tallies).length, 'commit')}`;
    return obstacle === null
      ? `The search for its commit has not ended after ${sofar}.`
      : `Its commit cannot be searched: ${obstacle}`;
  }
  const named = `${shortCommit(end.commit)} "${end.subject}"`;
  const fails = `its test fails ${end.failed} of ${counted(end.runs, 'run')} there`;
  const passes = ({ commit, runs }: TestedCommit): string => `0 of ${runs} on ${shortCommit(commit)}`;
  switch (end.kind) {
    case 'commit':
      return `Brought by ${named}: ${fails}, and ${end.parents.map(passes).join(' and ')}.`;
    case 'range':
      return end.good === null
        ? `It came with ${named} or earlier: ${fails}. ${end.why}`
        : `It came in ${shortCommit(end.good.commit)}..${shortCommit(end.commit)}: its test fails ${end.failed} of ${counted(end.runs, 'run')} on the last commit, and ${passes(end.good)}. ${end.why}`;
    case 'older':
      return `It is as old as the history, which begins with ${named}: ${fails}.`;
    case 'absent':
      return `No commit can be named, because its test did not fail on ${named} in ${counted(end.runs, 'run')} with a verdict.${end.why === null ? '' : ` Some had none: ${end.why}`}`;
  }
}
