import type { Op } from '#checker';
import type { Cluster, FirstStartFaults, Recorder } from '#interfaces';
import { FaultActions, type Schedule, strikeFirstStart } from '#nemesis';

/** `faults` undefined: the schedule has none for the first start. `ops` gets their events, because the history is opened later. */
export type FirstStart = Readonly<{ faults: FirstStartFaults | undefined; ops: readonly Op[] }>;

/** The part of a schedule that the cluster performs while it starts. */
export function firstStartOf({ steps }: Schedule, signal: AbortSignal): FirstStart {
  const count = steps.filter(({ isInFirstStart }) => isInFirstStart === true).length;
  const ops: Op[] = [];
  const partsOf = (cluster: Cluster) => {
    const record: Recorder['record'] = (op) => {
      const stamped = { index: ops.length, ...op, timeNs: cluster.clock.nowNs() };
      ops.push(stamped);
      return stamped;
    };
    return { schedule: steps, cluster, recorder: { record }, signal };
  };
  const faults: FirstStartFaults = {
    count,
    strike: (cluster, started) => strikeFirstStart(partsOf(cluster), started),
    noted: (cluster, purpose) => new FaultActions(partsOf(cluster)).noted(purpose),
  };
  return { faults: count === 0 ? undefined : faults, ops };
}
