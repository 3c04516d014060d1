import type { ErrorKind, Op } from '#checker';
import type { Failures } from '#interfaces';

/** A caller may use the old address of a node for this long. Java keeps it for 30 s, and a connect to it fails after 3 s. */
export const oldAddressMs = 33_000;
/** Fewer failures say nothing about a cluster. */
export const attemptsMin = 3;

/** The failures since the last success. */
export type FailureStreak = Readonly<{
  firstNs: number;
  lastNs: number;
  endNs: number;
  /** Whether the last attempt began when a caller could still have an old address. */
  isExcused: boolean;
  attempts: number;
  nodes: Set<string>;
  lastError: string;
  lastErrorKind: ErrorKind | undefined;
}>;

/** `excusedUntilNs`: as in `Outages`. `waitMs`: how long the run waits for its cluster to recover. */
export type Allowance = Readonly<{ excusedUntilNs: number; waitMs: number }>;

/** A time without an attempt says nothing about the cluster, so the count begins again if it is longer than both of these. */
const gap = { ms: 5000, shareOfWait: 1 / 4 } as const;

/** The streak after one more failure, given by the two lines of its operation. */
export function extended(
  before: FailureStreak | undefined,
  { timeNs, node = '' }: Op,
  end: Op,
  { excusedUntilNs, waitMs }: Allowance,
): FailureStreak {
  const isNew = before === undefined || timeNs - before.endNs > Math.max(gap.ms, gap.shareOfWait * waitMs) * 1e6;
  const streak = isNew ? { firstNs: timeNs, lastNs: timeNs, attempts: 0, nodes: new Set<string>() } : before;
  const { firstNs, lastNs, attempts, nodes } = streak;
  return {
    firstNs,
    lastNs: Math.max(lastNs, timeNs),
    endNs: end.timeNs,
    isExcused: Math.max(lastNs, timeNs) < excusedUntilNs,
    attempts: attempts + 1,
    nodes: nodes.add(node),
    lastError: end.error ?? '',
    lastErrorKind: end.errorKind,
  };
}

export function failuresOf({ firstNs, lastNs, attempts, nodes, lastError, lastErrorKind }: FailureStreak): Failures {
  const forMs = (lastNs - firstNs) / 1e6;
  return { sinceMs: firstNs / 1e6, forMs, attempts, nodes: [...nodes].toSorted(), lastError, lastErrorKind };
}

/** Null: the streak has not lasted for `leastMs`, or is still excused. */
export function lasting(streak: FailureStreak | undefined, leastMs: number): Failures | null {
  const failures = streak === undefined || streak.isExcused ? null : failuresOf(streak);
  return failures !== null && failures.forMs >= leastMs && failures.attempts >= attemptsMin ? failures : null;
}
