import type { Op } from '#checker';

/** Time after the end of all faults within which a cluster should serve its clients again. */
export const recoveryMs = 20_000;
/** Fewer failures say nothing about a cluster. */
export const attemptsMin = 3;

/** Attempts that all failed. `forMs`: from the start of the first to the start of the last. `nodes`: where they were sent. */
export type Outage = Readonly<{ forMs: number; attempts: number; nodes: readonly string[]; lastError: string }>;

/** The failures since the last success. */
export type FailureStreak = Readonly<{
  firstNs: number;
  lastNs: number;
  endNs: number;
  attempts: number;
  nodes: Set<string>;
  lastError: string;
}>;

/** A longer time without an attempt says nothing about the cluster, so the count begins again. */
const gapMsMax = 5000;

/** The streak after one more failure, given by the two lines of its operation. */
export function extended(before: FailureStreak | undefined, { timeNs, node = '' }: Op, end: Op): FailureStreak {
  const isNew = before === undefined || timeNs - before.endNs > gapMsMax * 1e6;
  const streak = isNew ? { firstNs: timeNs, lastNs: timeNs, attempts: 0, nodes: new Set<string>() } : before;
  const { firstNs, lastNs, attempts, nodes } = streak;
  return {
    firstNs,
    lastNs: Math.max(lastNs, timeNs),
    endNs: end.timeNs,
    attempts: attempts + 1,
    nodes: nodes.add(node),
    lastError: end.error ?? '',
  };
}

export function outageOf({ firstNs, lastNs, attempts, nodes, lastError }: FailureStreak): Outage {
  return { forMs: (lastNs - firstNs) / 1e6, attempts, nodes: [...nodes].toSorted(), lastError };
}

/** Null: the streak has not lasted for 20 s. */
export function longOutage(streak: FailureStreak | undefined): Outage | null {
  const outage = streak === undefined ? null : outageOf(streak);
  return outage !== null && outage.forMs >= recoveryMs && outage.attempts >= attemptsMin ? outage : null;
}
