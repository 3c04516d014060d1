/** The work that the open bugs need. Pure. */

import { normalize } from 'node:path';
import { commandWords, orElse, shellQuoted } from '#foundation';
import { isAnswer } from '../commit-search/commit-search.ts';
import { findingsIn, type NightRecord, type ShrunkRun } from '../night.ts';
import { type Bug, isOpen, isSeen } from './bug.ts';
import { hasRate, progressOf } from './progress.ts';

/** `isProof`: its passes could show a fix. Otherwise it only has to fail. `repeat`: for a bug without a test file. */
export type BugJob = Readonly<{ bug: Bug }> &
  Readonly<
    | { kind: 'retest'; isProof: boolean; runs: number }
    | { kind: 'repeat'; isProof: true; command: string; seed: number }
    | { kind: 'explain'; isProof: false; run: ShrunkRun }
    | { kind: 'search'; isProof: false }
  >;

/** `hasTests`: whether test files can run here. `shareMs`: the time for all open bugs. */
export type JobPlace = Readonly<{ hasTests: boolean; shareMs: number; hasRun: (directory: string) => boolean }>;

/** A file without a rate is no likelier to fail than the tests, so it gets few runs. It is tried `inAll` times on builds with the bug. */
const runsMax = { ofTurn: 1000, withoutRate: 20, inAll: 100 } as const;
const runsMin = 3;
/** A commit that has had no verdict in so many searches is taken as broken. */
const unsureEndsMax = 4;
/** An explanation is given up after this many turns. */
const explainTurnsMax = 5;

/** `records`: those of this night so far, each finding with its bug. */
export function bugJobs(bugs: readonly Bug[], records: readonly NightRecord[], place: JobPlace): readonly BugJob[] {
  const findings = findingsIn(records);
  // Only its own hunt can tell that the baseline has a finding too.
  const isOfBaseline = ({ sighting: { command, standing = 'new' } }: Bug): boolean =>
    command.includes('--baseline') && standing !== 'new' && standing !== 'known';
  return bugs
    .filter((bug) => isOpen(bug) && !isOfBaseline(bug))
    .flatMap((bug) => {
      const tonight = findings.filter((one) => one.bug === bug.id);
      return bug.test === null || !place.hasTests ? repeatOf(bug, place) : jobsWithTest(bug, tonight, place);
    });
}

function jobsWithTest(bug: Bug, tonight: readonly NightRecord[], { hasRun }: JobPlace): readonly BugJob[] {
  const { test, explanation, sighting, isKnown, isAffected } = bug;
  if (test === null) return [];
  const { passes, needed } = progressOf(bug);
  const most = hasRate(test) ? runsMax.ofTurn : runsMax.withoutRate;
  const runs = Math.min(most, Math.max(runsMin, isAffected ? needed : needed - passes));
  const { turns = 0, isDone = false } = explanation ?? {};
  const lacksSteps = test.isShrunk !== true;
  const isUnexplained = !isKnown && turns < explainTurnsMax;
  // If the experiments have ended without steps, those with another run may still find some.
  const run = [explanation?.run ?? [], lacksSteps ? tonight : [], lacksSteps && explanation === null ? sighting : []]
    .flat()
    .filter(({ directory }) => !isDone || directory !== explanation?.run.directory)
    .find(({ directory, isFromWorker }) => directory !== null && isFromWorker !== true && hasRun(directory));
  const lacksFailure =
    (!hasRate(test) && test.runs < runsMax.inAll) || (isUnexplained && lacksSteps && !isDone && !run);
  // Experiments need a build that has the bug.
  const isToExplain = isUnexplained && run !== undefined && (isAffected || test.failed === 0) && bug.declared === null;
  // They may replace the file, so its rate waits for them.
  const isRetested = isAffected ? !isKnown && !isToExplain && lacksFailure && test.result !== 'fails' : passes < needed;
  return [
    ...(isRetested ? [{ bug, kind: 'retest', isProof: !isAffected, runs } as const] : []),
    ...(isToExplain ? [{ bug, kind: 'explain', isProof: false, run } as const] : []),
    ...(isSearched(bug) ? [{ bug, kind: 'search', isProof: false } as const] : []),
  ];
}

/** A search that has named no commit begins again with a better test file. It also gives the commits that it has skipped a few more turns. */
function isSearched({ test, search, isKnown, ...bug }: Bug): boolean {
  if (test === null || test.failed === 0 || isKnown || badCommits(bug).length === 0) return false;
  const { end = null, unsureEnds = 0 } = search?.state ?? {};
  const isRetried = unsureEnds > 0 && unsureEnds < unsureEndsMax;
  return end === null || (!isAnswer(end) && (isRetried || search?.test !== test.hash));
}

/** The earliest and the latest commit that are known to have had the bug since it came, if they are in Git. */
export function badCommits({ since, last }: Pick<Bug, 'since' | 'last'>): readonly string[] {
  return [since, last.commit].flatMap((commit) => (commit === null || commit.endsWith('+') ? [] : commit));
}

/** Its passes count for no rate, so the failing run is repeated only once after each sighting. */
function repeatOf(bug: Bug, { shareMs }: JobPlace): readonly BugJob[] {
  const run = bug.isRetried || bug.isAffected || isSeen(bug) ? null : failingRun(bug.sighting);
  const isTooLong = run?.command === bug.sighting.command && bug.sighting.tookMs > shareMs;
  return run === null || isTooLong ? [] : [{ bug, kind: 'repeat', isProof: true, ...run }];
}

/** The `run` command of a sighting. Null: only its files, or its whole hunt, could repeat it. */
export function failingRun(sighting: NightRecord): Readonly<{ command: string; seed: number }> | null {
  const { command, seed, reproduce, retests, isFromWorker } = sighting;
  // A stored command that cannot be split would end the whole night.
  const [given, words] = [command, reproduce.replace(/ +# at .*/, '')].map((one) =>
    orElse(() => commandWords(one), []),
  );
  if (retests !== undefined || given === undefined || words === undefined) return null;
  if (given[0] === 'run') return { command, seed };
  const seedAt = words.indexOf('--seed');
  // A worker may have written the command, so it must not choose a program that the suite does not name.
  const named = given.map((word) => normalize(word.replace(/^--\w+=/, '')));
  const isOwn = (word: string, at: number): boolean =>
    !/^--(?:system|set|image)\b/.test(word) || (!word.includes('=') && named.includes(normalize(words[at + 1] ?? '')));
  const own = Number(words[seedAt + 1]);
  if (isFromWorker === true || words[2] !== 'run' || !Number.isSafeInteger(own) || !words.every(isOwn)) return null;
  return { command: words.toSpliced(seedAt, 2).slice(2).map(shellQuoted).join(' '), seed: own };
}
