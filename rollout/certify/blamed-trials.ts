import { accountOf } from '#harness/judge';
import { type Blame, blameOf, type Repeat, sharedBlame, unknownBlame } from './blame.ts';
import type { Trial } from './certificate.ts';
import { failsAlike, failuresIn, isCleared, isLesserFailure } from './failures.ts';
import { missingProofs, type Proofs, testedEvidence } from './proofs.ts';

type RunOfToday = Pick<Trial, 'verdict' | 'violations' | 'directory'>;

export type Blaming = Readonly<{
  /** The answer for every failure, if no run can add to it; null: runs decide. */
  withoutRuns: Blame | null;
  /** Whether the user did not name today's quorums. Then majorities get a single run, because no change was asked about. */
  isTodayAssumed: boolean;
  /** The runs with today's quorums that were made for other purposes. */
  runsOfToday: readonly RunOfToday[];
  /** Whether the change itself has passed its test. Only then can it be told from a stall or a loss that today's quorums have too (default: false). */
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
 * Says for each kind of failure whether the change is to blame. After wrong data that counts, the other failures get no runs. The comparison runs the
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
    const isOld = blaming.hasChangePassed === true && knownBlame(failed)?.on === 'today';
    if (!isLesserFailure(failed) && !isOld) break;
  }
  const added = runs.candidate.filter(({ verdict, complaint }) => verdict === 'invalid' || complaint !== undefined);
  // Wrong data must be reported, also if only today's quorums have shown it.
  const onlyToday = runs.today.filter(
    (run) => run.verdict === 'invalid' && !isLesserFailure(run) && !trials.some((trial) => failsAlike(trial, run)),
  );
  return [...trials, ...added, ...(blaming.hasChangePassed === true ? onlyToday : [])].map((trial) => {
    const blame = knownBlame(trial);
    if (blame === undefined) return trial;
    if (blaming.isTodayAssumed) return { ...trial, blame: withoutToday(blame) };
    return { ...trial, blame: withClearance(blame, trial, runs.today, blaming.hasChangePassed === true) };
  });
}

/** Only a run with today's quorums can clear a failure. If those are the new ones, there is no such run, and no change to clear. */
function withClearance(blame: Blame, trial: Trial, runsOfToday: readonly Trial[], hasChangePassed: boolean): Blame {
  if (!runsOfToday.some((run) => failsAlike(run, trial))) return blame;
  if (!isLesserFailure(trial)) return hasChangePassed ? { ...blame, isCleared: true } : blame;
  const stillCounts = (why: string): Blame => ({ ...blame, sentence: `${blame.sentence} It still counts, ${why}.` });
  const worse = runsOfToday.find((run) => run.verdict === 'invalid' && !isLesserFailure(run));
  if (worse !== undefined && !hasChangePassed)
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

/** Wrong data that today's quorums have too stands beside the answer only if it has kept no test from passing. Pure. */
export function withCountedLosses(trials: readonly Trial[], proofs: Proofs): readonly Trial[] {
  if (missingProofs(accountOf(testedEvidence(proofs, trials))).length === 0) return trials;
  return trials.map((trial) => {
    if (trial.blame === undefined || !isCleared(trial) || isLesserFailure(trial)) return trial;
    const sentence = `${trial.blame.sentence} It still counts, because it may hide a loss that the change causes.`;
    return { ...trial, blame: { ...trial.blame, sentence, isCleared: false } };
  });
}
