import type { ErrorKind, Op } from '#checker';

/** Time after the end of all faults within which a cluster should serve its clients again. */
export const recoveryMs = 20_000;
/** A caller may use the old address of a node for this long. Java keeps it for 30 s, and a connect to it fails after 3 s. */
export const oldAddressMs = 33_000;
/** Fewer failures say nothing about a cluster. */
export const attemptsMin = 3;

/** Attempts that all failed. `forMs`: from the start of the first to the start of the last. `nodes`: where they were sent. */
export type Outage = Readonly<{
  forMs: number;
  attempts: number;
  nodes: readonly string[];
  lastError: string;
  lastErrorKind?: ErrorKind | undefined;
}>;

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

/** A longer time without an attempt says nothing about the cluster, so the count begins again. */
const gapMsMax = 5000;

/** The streak after one more failure, given by the two lines of its operation. */
export function extended(
  before: FailureStreak | undefined,
  { timeNs, node = '' }: Op,
  end: Op,
  excusedUntilNs = 0,
): FailureStreak {
  const isNew = before === undefined || timeNs - before.endNs > gapMsMax * 1e6;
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

export function outageOf({ firstNs, lastNs, attempts, nodes, lastError, lastErrorKind }: FailureStreak): Outage {
  return { forMs: (lastNs - firstNs) / 1e6, attempts, nodes: [...nodes].toSorted(), lastError, lastErrorKind };
}

/** Null: the streak has not lasted for 20 s, or is still excused. */
export function longOutage(streak: FailureStreak | undefined): Outage | null {
  const outage = streak === undefined || streak.isExcused ? null : outageOf(streak);
  return outage !== null && outage.forMs >= recoveryMs && outage.attempts >= attemptsMin ? outage : null;
}
