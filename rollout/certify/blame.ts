import { counted } from '#foundation';
import type { Trial } from './certificate.ts';
import { failsAlike, isLesserFailure } from './failures.ts';

/** Whether a failed test speaks against the new quorums, or against the software with any quorums. */
export type Blame = Readonly<{
  /** `today`: today's quorums fail in the same way. `change`: only the new ones do. */
  on: 'today' | 'change' | 'unknown';
  /** What the runs have shown, as a sentence. */
  sentence: string;
  /** The directory of the run that failed with today's quorums. Absent: there is none. */
  directory?: string;
  /** Whether the failure is a finding of the software, and no objection to the change (default: false). */
  isCleared?: boolean;
}>;

type Run = Pick<Trial, 'verdict' | 'violations' | 'operations' | 'directory'>;

/** Makes the failed test again. `attempt` counts from 0, which has the seed of the failed run. Null: there is no time for it. */
export type Repeat<Result = Run> = (quorums: 'today' | 'candidate', attempt: number) => Promise<Result | null>;

/**
 * The change is to blame once the new quorums have failed so many times more than they have passed, and today's never. The first failure
 * does not count, because it was sought. For a bug that both settings have equally often, that happens in about 1 of 100 cases.
 */
const leadOfFailures = 3;
const attemptsMax = 8;

/** Repeats a failed test with today's quorums and with the new ones by turns, until it is clear whether they differ. */
export async function blameOf(failed: Run, repeat: Repeat): Promise<Blame> {
  const today = { passed: 0, others: 0 };
  const candidate = { failed: 0, others: 0 };
  const counts = (): string =>
    `${candidate.failed + 1} of ${counted(candidate.failed + candidate.others + 1, 'run')} with the new quorums, and in 0 of ${today.passed} with today's`;
  for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
    const old = await repeat('today', attempt);
    if (old === null) break;
    if (failsAlike(old, failed)) return sharedBlame(old);
    today[speaksAgainst(old, failed) ? 'passed' : 'others'] += 1;
    const lead = candidate.failed - candidate.others;
    if (lead >= leadOfFailures && today.passed > candidate.failed + candidate.others)
      return { on: 'change', sentence: `The change is to blame: it happened in ${counts()}.` };
    // A rare failure cannot be blamed on the change in a few runs, so the remaining ones look for it with today's quorums.
    if (lead < 0 || lead >= leadOfFailures) continue;
    const again = await repeat('candidate', attempt + 1);
    if (again === null) break;
    candidate[failsAlike(again, failed) ? 'failed' : 'others'] += 1;
  }
  if (today.passed > 0) return unknownBlame(`it happened in ${counts()}`);
  return unknownBlame(
    today.others > 0
      ? "the runs with today's quorums ended for other reasons"
      : "there was no time to try today's quorums",
  );
}

/** Whether a run had its chance to show the failure. After a crash, its data was still checked, but it may not have come far enough. */
function speaksAgainst(run: Run, failed: Run): boolean {
  const isAsLong = (run.operations ?? 0) >= (failed.operations ?? Number.POSITIVE_INFINITY);
  return run.verdict === 'valid' || (isLesserFailure(run) && !isLesserFailure(failed) && isAsLong);
}

/** `run`: one with today's quorums that has failed in the same way. */
export function sharedBlame({ directory }: Pick<Run, 'directory'>): Blame {
  const sentence = "The change is not to blame: today's quorums have this bug too.";
  return { on: 'today', sentence, ...(directory !== undefined && { directory }) };
}

export function unknownBlame(why: string): Blame {
  return { on: 'unknown', sentence: `It is unknown whether the change is to blame: ${why}.` };
}
