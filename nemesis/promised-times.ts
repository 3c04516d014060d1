import type { PromisedTime, PromisedTimes } from '#interfaces';

type StatedSeconds = Readonly<
  { [Key in PromisedTime['key']]?: number | undefined } & { startSeconds: number; promisesRecovery?: boolean }
>;

/** Most systems are much faster, so a definition has to state a longer time. */
const usualSeconds = { failoverSeconds: 30, recoverySeconds: 20 } as const;
/** A node may have to start first. With the usual start, the sum also outlasts the 75 s in which Erlang gives up a silent peer. */
const afterStartSeconds = 30;

/** The times that follow from the keys of a definition. */
export function promisedTimes(stated: StatedSeconds): PromisedTimes {
  const timeOf = (key: PromisedTime['key']): PromisedTime => {
    const seconds = stated[key];
    if (seconds !== undefined) return { key, ms: seconds * 1000, waitMs: seconds * 1000, isStated: true };
    const waitMs = (stated.startSeconds + afterStartSeconds) * 1000;
    const ms = usualSeconds[key] * 1000;
    if (stated.promisesRecovery !== false) return { key, ms, waitMs, isStated: false };
    // Nothing can convict such a system. A slow failover is no doubt about it, and a longer wait at the end would not change its verdict.
    return key === 'failoverSeconds'
      ? { key, ms: waitMs, waitMs, isStated: false }
      : { key, ms, waitMs: ms, isStated: false };
  };
  return {
    failover: timeOf('failoverSeconds'),
    recovery: timeOf('recoverySeconds'),
    startMs: stated.startSeconds * 1000,
  };
}

/** The times of a plan. A system that promises none, such as the built-in node, gets the usual ones with no longer wait. */
export function timesOf({ times }: Readonly<{ times?: PromisedTimes | undefined }>): PromisedTimes {
  if (times !== undefined) return times;
  const { failover, recovery } = promisedTimes({ ...usualSeconds, startSeconds: 0 });
  return { failover: { ...failover, isStated: false }, recovery: { ...recovery, isStated: false }, startMs: 0 };
}

/**
 * How long a dense run waits for a write of a connected quorum. Without a stated time, a client may give up twice before it finds the
 * leader, and the interval of the faults tells how slow the system may be.
 */
export function failoverPatienceMs(
  { waitMs, isStated }: Pick<PromisedTime, 'waitMs' | 'isStated'>,
  { opTimeoutMs, nemesisIntervalMs }: Readonly<{ opTimeoutMs: number; nemesisIntervalMs: number }>,
): number {
  return isStated ? waitMs : Math.max(waitMs, 2.5 * opTimeoutMs, 20 * nemesisIntervalMs);
}

/**
 * How long a node that a fault has hit may be of no use after the heal. The wait for a time that is not stated has room for a start.
 * `mayBeStarting`: the heal has not waited until the node was ready.
 */
export function catchUpMs(
  { recovery, startMs }: PromisedTimes,
  { mayBeStarting }: Readonly<{ mayBeStarting: boolean }>,
): number {
  return recovery.waitMs + (mayBeStarting && recovery.isStated ? startMs : 0);
}
