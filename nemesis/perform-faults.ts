import { type DensePerformance, performDense } from './dense/perform-dense.ts';
import type { Schedule } from './fault-schedule.ts';
import { performSchedule, type SchedulePerformance } from './perform-schedule.ts';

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
  Partial<Pick<DensePerformance, 'writes' | 'burst' | 'betweenEpisodes'>> &
  Readonly<{ isVirtual: boolean; judgesProgress?: boolean }>;

/** How long a heal of a dense schedule waits for the last probe. */
const probeMsMax = { simulated: 1, real: 500 } as const;
/** How long a connected quorum may take no write. */
const patience = { afterStartMs: 10_000, intervals: 20 } as const;

/** Performs the faults of a plan, in windows or densely, and heals all of them at the end. @throws InvariantViolation of an injector */
export function performFaults(
  { schedule, timeLimitMs, nemesisIntervalMs: intervalMs, opTimeoutMs, isComparable }: PlannedFaults,
  { isVirtual, judgesProgress = false, ...given }: FaultSurroundings,
): Promise<void> {
  const { ended } = given;
  // An early end is a calm that lasts. Unlike an abort, it lets each fault be probed and healed.
  const surroundings = ended === undefined ? given : { ...given, calm: () => ended };
  if (schedule.kind !== 'dense')
    return performSchedule({ ...surroundings, schedule: schedule.steps, isRealTime: !isVirtual });
  const probeMs = isVirtual ? probeMsMax.simulated : probeMsMax.real;
  const givesUpOnRenames = isVirtual && schedule.when === 'any';
  const {
    quorums,
    readyTimeoutMs,
    writes = () => ({ [Symbol.dispose]: () => undefined }),
    burst = () => undefined,
  } = surroundings;
  // A node may have to start first, and a client may have to give up twice before it finds the leader.
  const patienceMs = Math.max(
    readyTimeoutMs + patience.afterStartMs,
    patience.intervals * intervalMs,
    2.5 * opTimeoutMs,
  );
  const progress = judgesProgress && quorums ? { quorums, patienceMs } : undefined;
  const timing = { intervalMs, timeLimitMs, probeMs, givesUpOnRenames, ignoresLog: isComparable === true };
  return performDense({ ...surroundings, ...timing, schedule: schedule.steps, writes, burst, progress });
}
