/**
 * The timeouts of a node in milliseconds. All follow from one measured quantity, so that a slow disk makes them all
 * longer. Safety does not depend on them.
 */
export type Pace = Readonly<{
  /** A follower without a heartbeat for this long, up to twice this long, becomes a candidate. */
  electionTimeoutMs: number;
  heartbeatMs: number;
  /** A node that answered no heartbeat for this long counts as down. */
  silenceMs: number;
  /** An instance of a fast round that is undecided for this long is treated as a collision. */
  suspicionMs: number;
  /** Unanswered messages are repeated after this long. */
  resendMs: number;
  /** A pending command is proposed again after this long, and later at intervals of up to eight times this long. */
  offerMs: number;
  tickMs: number;
}>;

export const electionTimeoutMinMs = 300;

/**
 * `baseMs`: twenty times the duration of a slow sync, but at least the shortest election timeout. `electionShare`: the
 * fraction of it after which an election begins. A heartbeat waits for at most one sync, while a fast round needs several
 * before it can count as stuck.
 */
export function paceOf(baseMs: number, electionShare = 1): Pace {
  const electionTimeoutMs = Math.max(electionTimeoutMinMs, baseMs * electionShare);
  return {
    electionTimeoutMs,
    heartbeatMs: electionTimeoutMs / 6,
    silenceMs: electionTimeoutMs * 0.75,
    suspicionMs: baseMs / 8,
    resendMs: baseMs / 3,
    offerMs: baseMs / 2,
    tickMs: electionTimeoutMs / 20,
  };
}
