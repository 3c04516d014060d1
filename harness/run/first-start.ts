import type { Op } from '#checker';
import type { FirstStartFaults, Recorder } from '#interfaces';
import { type Schedule, strikeFirstStart } from '#nemesis';

/** `faults` undefined: the schedule has none for the first start. `ops` gets their events, because the history is opened later. */
export type FirstStart = Readonly<{ faults: FirstStartFaults | undefined; ops: readonly Op[] }>;

/** The part of a schedule that the cluster performs while it starts. */
export function firstStartOf({ steps }: Schedule, signal: AbortSignal): FirstStart {
  const count = steps.filter(({ isInFirstStart }) => isInFirstStart === true).length;
  const ops: Op[] = [];
  const strike: FirstStartFaults['strike'] = (cluster, started) => {
    const record: Recorder['record'] = (op) => {
      const stamped = { index: ops.length, ...op, timeNs: cluster.clock.nowNs() };
      ops.push(stamped);
      return stamped;
    };
    return strikeFirstStart({ schedule: steps, cluster, recorder: { record }, signal }, started);
  };
  return { faults: count === 0 ? undefined : { count, strike }, ops };
}
