import type { PromisedTime, PromisedTimes } from '#interfaces';

type StatedSeconds = Readonly<{ [Key in PromisedTime['key']]?: number | undefined } & { startSeconds: number }>;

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
    return { key, ms: usualSeconds[key] * 1000, waitMs, isStated: false };
  };
  return { failover: timeOf('failoverSeconds'), recovery: timeOf('recoverySeconds') };
}

/** The times of a plan. The built-in node and the plans of earlier releases have none of their own, and get the usual ones with no longer wait. */
export function timesOf({ times }: Readonly<{ times?: PromisedTimes | undefined }>): PromisedTimes {
  if (times !== undefined) return times;
  const { failover, recovery } = promisedTimes({ ...usualSeconds, startSeconds: 0 });
  return { failover: { ...failover, isStated: false }, recovery: { ...recovery, isStated: false } };
}
