/**
 * A time within which a system has to serve its clients. `key`: the key of a definition that states it. `ms`: the stated time, or else the
 * usual one. `waitMs`: how long a run waits. That is longer than `ms` only if the time was not stated.
 */
export type PromisedTime = Readonly<{
  key: 'failoverSeconds' | 'recoverySeconds';
  ms: number;
  waitMs: number;
  isStated: boolean;
}>;

/** `failover`: for a connected quorum while a fault lasts. `recovery`: for all nodes after the faults have ended. `startMs`: for a node to become ready. */
export type PromisedTimes = Readonly<Record<'failover' | 'recovery', PromisedTime> & { startMs: number }>;
