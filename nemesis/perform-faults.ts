import type { PromisedTimes } from '#interfaces';
import { type DensePerformance, performDense } from './dense/perform-dense.ts';
import type { Schedule } from './fault-schedule.ts';
import { performSchedule, type SchedulePerformance } from './perform-schedule.ts';
import { catchUpMs, failoverPatienceMs } from './promised-times.ts';

/** The part of a run's plan that the nemesis performs. */
export type PlannedFaults = Readonly<{
  schedule: Schedule;
  timeLimitMs: number;
  nemesisIntervalMs: number;
  opTimeoutMs: number;
  isComparable?: boolean;
}>;

/** `writes` absent: nobody sees the writes of the clients. `isVirtual`: the cluster is simulated. `judgesProgress`: a dense run waits for a quorum that takes no write (default: false). */
export type FaultSurroundings = Omit<SchedulePerformance, 'schedule'> &
  Pick<DensePerformance, 'readyTimeoutMs' | 'isDecided'> &
  Partial<Pick<DensePerformance, 'writes' | 'burst' | 'betweenEpisodes' | 'compareIdle'>> &
  Pick<NonNullable<DensePerformance['progress']>, 'probe'> &
  Readonly<{ isVirtual: boolean; judgesProgress?: boolean; times?: PromisedTimes | undefined }>;

/** How long a heal of a dense schedule waits for the last probe. */
const probeMsMax = { simulated: 1, real: 500 } as const;
/** A plan without times waits this long for a write, in addition to the time for a start. */
const afterStartMs = 10_000;

/** Performs the faults of a plan, in windows or densely, and heals all of them at the end. @throws InvariantViolation of an injector */
export function performFaults(
  { schedule, timeLimitMs, nemesisIntervalMs: intervalMs, opTimeoutMs, isComparable }: PlannedFaults,
  { isVirtual, judgesProgress = false, times, probe, ...given }: FaultSurroundings,
): Promise<void> {
  const { ended } = given;
  // An early end is a calm that lasts. Unlike an abort, it lets each fault be probed and healed.
  const surroundings = ended === undefined ? given : { ...given, calm: () => ended };
  if (schedule.kind !== 'dense')
    return performSchedule({
      ...surroundings,
      schedule: schedule.steps,
      isRealTime: !isVirtual,
      failoverMs: times?.failover.isStated === true ? times.failover.ms : undefined,
    });
  const probeMs = isVirtual ? probeMsMax.simulated : probeMsMax.real;
  const givesUpOnRenames = isVirtual && schedule.when === 'any';
  const {
    quorums,
    readyTimeoutMs,
    writes = () => ({ [Symbol.dispose]: () => undefined }),
    burst = () => undefined,
  } = surroundings;
  const { ms, waitMs = readyTimeoutMs + afterStartMs, isStated = false } = times?.failover ?? {};
  const patienceOf = (timeMs: number): number =>
    failoverPatienceMs({ waitMs: timeMs, isStated }, { opTimeoutMs, nemesisIntervalMs: intervalMs });
  const lateMs = ms === undefined || ms === waitMs ? undefined : patienceOf(ms);
  // In a dense run, a node of the quorum may still recover from an earlier fault. Two times that are not stated share one long wait.
  const extraMs = (mayBeStarting: boolean): number =>
    times !== undefined && (isStated || times.recovery.isStated) ? catchUpMs(times, { mayBeStarting }) : 0;
  const patience = { patienceMs: patienceOf(waitMs), lateMs, extraMs, probe: isStated ? probe : undefined };
  const progress = judgesProgress && quorums ? { quorums, ...patience } : undefined;
  const timing = { intervalMs, timeLimitMs, probeMs, givesUpOnRenames, ignoresLog: isComparable === true };
  return performDense({ ...surroundings, ...timing, schedule: schedule.steps, writes, burst, progress });
}
