import { type Blame, blameOf, type Repeat, sharedBlame, unknownBlame } from './blame.ts';
import type { Trial } from './certificate.ts';
import { failsAlike, failuresIn, isLesserFailure } from './failures.ts';

export type Blaming = Readonly<{
  /** The answer for every failure, if no run can add to it; null: runs decide. */
  withoutRuns: Blame | null;
  /** Whether the user did not name today's quorums. Then majorities get a single run, because no change was asked about. */
  isTodayAssumed: boolean;
  /** The runs with today's quorums that were made for other purposes. */
  runsOfToday: readonly Pick<Trial, 'verdict' | 'violations' | 'directory'>[];
  /** Null: this test cannot be repeated. */
  repeatOf(failed: Trial): Repeat | null;
}>;

/** Says for each kind of failure whether the change is to blame. After wrong data, the other failures get no runs. */
export async function blamedTrials(trials: readonly Trial[], blaming: Blaming): Promise<readonly Trial[]> {
  const failures = failuresIn(trials);
  const runsOfToday = [...blaming.runsOfToday];
  const blameByRuns = async (failed: Trial): Promise<Blame> => {
    const repeat = blaming.repeatOf(failed);
    if (repeat === null) return unknownBlame("this test was not repeated with today's quorums");
    return blameOf(failed, async (quorums, attempt) => {
      if (blaming.isTodayAssumed && attempt > 0) return null;
      const run = await repeat(quorums, attempt);
      if (run !== null && quorums === 'today') runsOfToday.push(run);
      return run;
    });
  };
  const seenToday = (failed: Trial): Blame | undefined =>
    runsOfToday.filter((run) => failsAlike(run, failed)).map(sharedBlame)[0];
  const blames = new Map<Trial, Blame>();
  // The test with the most violations may settle the others too.
  const richestFirst = failures.toSorted(
    (one, other) => (other.violations?.length ?? 0) - (one.violations?.length ?? 0),
  );
  for (const failed of failures.every(isLesserFailure) ? richestFirst : failures.slice(0, 1))
    blames.set(failed, blaming.withoutRuns ?? seenToday(failed) ?? (await blameByRuns(failed)));
  return trials.map((trial) => {
    // The runs for a later failure may have shown an earlier one.
    const blame = seenToday(trial) ?? blames.get(trial);
    if (blame === undefined) return trial;
    return { ...trial, blame: blaming.isTodayAssumed ? withoutToday(blame) : blame };
  });
}

function withoutToday(blame: Blame): Blame {
  if (blame.on !== 'today') return unknownBlame("name today's quorums with --today to find out");
  return { ...blame, on: 'unknown', sentence: 'Majorities have this bug too, so it does not need these quorums.' };
}
