import { type Blame, blameOf, type Repeat, sharedBlame, unknownBlame } from './blame.ts';
import type { Trial } from './certificate.ts';
import { failsAlike, failuresIn, isLesserFailure } from './failures.ts';

type RunOfToday = Pick<Trial, 'verdict' | 'violations' | 'directory'>;

export type Blaming = Readonly<{
  /** The answer for every failure, if no run can add to it; null: runs decide. */
  withoutRuns: Blame | null;
  /** Whether the user did not name today's quorums. Then majorities get a single run, because no change was asked about. */
  isTodayAssumed: boolean;
  /** The runs with today's quorums that were made for other purposes. */
  runsOfToday: readonly RunOfToday[];
  /** Whether the change itself has passed its test. Only then can it be told from a stall that today's quorums have too (default: false). */
  hasChangePassed?: boolean;
  /** Null: this test cannot be repeated. */
  repeatOf(failed: Trial): Repeat<Trial> | null;
}>;

/** The comparisons of one certification so far, so that none is made twice. */
export type Compared = Readonly<{
  runs: Readonly<Record<'today' | 'candidate', Trial[]>>;
  blames: Readonly<{ failed: Trial; blame: Blame }>[];
}>;

export function nothingCompared(): Compared {
  return { runs: { today: [], candidate: [] }, blames: [] };
}

/**
 * Says for each kind of failure whether the change is to blame. After wrong data, the other failures get no runs. The comparison runs the
 * new quorums too, and each such run with a failure or a complaint is added to the trials.
 */
export async function blamedTrials(
  trials: readonly Trial[],
  blaming: Blaming,
  { runs, blames }: Compared = nothingCompared(),
): Promise<readonly Trial[]> {
  const failures = failuresIn(trials);
  const blameByRuns = async (failed: Trial): Promise<Blame> => {
    const repeat = blaming.repeatOf(failed);
    if (repeat === null) return unknownBlame("this test was not repeated with today's quorums");
    // Today's quorums may show a crash more easily under another of the tests that have shown it. The hunt is the last of those.
    const alike =
      blaming.isTodayAssumed || !isLesserFailure(failed) ? [] : trials.filter((one) => failsAlike(one, failed));
    for (const [what, [other = failed]] of [...Map.groupBy(alike, (one) => one.what)].toReversed()) {
      const run = what === failed.what ? null : ((await blaming.repeatOf(other)?.('today', 0)) ?? null);
      if (run !== null) runs.today.push(run);
      if (run !== null && failsAlike(run, failed)) return sharedBlame(run);
    }
    return blameOf(failed, async (quorums, attempt) => {
      if (blaming.isTodayAssumed && attempt > 0) return null;
      const run = await repeat(quorums, attempt);
      if (run !== null) runs[quorums].push(run);
      return run;
    });
  };
  // The runs for a later failure may have shown an earlier one.
  const knownBlame = (trial: Trial): Blame | undefined =>
    (trial.isMeasured === true ? trial.blame : undefined) ??
    [...blaming.runsOfToday, ...runs.today].filter((run) => failsAlike(run, trial)).map(sharedBlame)[0] ??
    blames.find(({ failed }) => failed === trial || (failsAlike(failed, trial) && failsAlike(trial, failed)))?.blame;
  // The test with the most violations may settle the others too.
  const richestFirst = failures.toSorted(
    (one, other) => (other.violations?.length ?? 0) - (one.violations?.length ?? 0),
  );
  for (const failed of failures.every(isLesserFailure) ? richestFirst : failures) {
    if (knownBlame(failed) === undefined)
      blames.push({ failed, blame: blaming.withoutRuns ?? (await blameByRuns(failed)) });
    if (!isLesserFailure(failed)) break;
  }
  const added = runs.candidate.filter(({ verdict, complaint }) => verdict === 'invalid' || complaint !== undefined);
  return [...trials, ...added].map((trial) => {
    const blame = knownBlame(trial);
    if (blame === undefined) return trial;
    if (blaming.isTodayAssumed) return { ...trial, blame: withoutToday(blame) };
    return { ...trial, blame: withClearance(blame, trial, runs.today, blaming.hasChangePassed === true) };
  });
}

/** Only a run with today's quorums can clear a failure, and none clears wrong data. If those are the new ones, there is no such run, and no change to clear. */
function withClearance(blame: Blame, trial: Trial, runsOfToday: readonly Trial[], hasChangePassed: boolean): Blame {
  if (!runsOfToday.some((run) => failsAlike(run, trial))) return blame;
  if (!isLesserFailure(trial)) return blame;
  const stillCounts = (why: string): Blame => ({ ...blame, sentence: `${blame.sentence} It still counts, ${why}.` });
  const worse = runsOfToday.find((run) => run.verdict === 'invalid' && !isLesserFailure(run));
  if (worse !== undefined)
    return stillCounts(`because a run with them had a worse failure: ${worse.sentence.replace(/\.$/, '')}`);
  if (trial.hasOnlyCrashes !== true)
    return hasChangePassed ? { ...blame, isCleared: true } : stillCounts('because no run of the change has passed');
  if (trial.violations?.some(({ place }) => place === null) === true)
    return stillCounts('because crashes without a stack or a message cannot be told apart');
  // One function may have two bugs, and all runs have the same build.
  const newLine = trial.crashLines?.find((line) => !runsOfToday.some((run) => run.crashLines?.includes(line)));
  if (newLine !== undefined) return unknownBlame(`today's quorums crash in the same function, but not at ${newLine}`);
  return { ...blame, isCleared: true };
}

function withoutToday(blame: Blame): Blame {
  if (blame.on !== 'today') return unknownBlame("name today's quorums with --today to find out");
  return { ...blame, on: 'unknown', sentence: 'Majorities have this bug too, so it does not need these quorums.' };
}
