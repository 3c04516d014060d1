import { type DensePerformance, performDense } from './dense/perform-dense.ts';
import { performSchedule, type SchedulePerformance } from './perform-schedule.ts';
import type { FaultStep } from './schedule.ts';

/** The part of a run's plan that the nemesis performs. `when`: the value of `--when`; absent: each fault has a window of its own. */
export type PlannedFaults = Readonly<{
  schedule: readonly FaultStep[];
  when?: string;
  timeLimitMs: number;
  nemesisIntervalMs: number;
}>;

/** `writes` absent: nobody sees the writes of the clients. `isVirtual`: the cluster is simulated. */
export type FaultSurroundings = Omit<SchedulePerformance, 'schedule'> &
  Pick<DensePerformance, 'readyTimeoutMs'> &
  Partial<Pick<DensePerformance, 'writes'>> &
  Readonly<{ isVirtual: boolean }>;

/** How long a heal of a dense schedule waits for the last probe. */
const probeMsMax = { simulated: 1, real: 500 } as const;

/** Performs the faults of a plan, in windows or densely, and heals all of them at the end. @throws InvariantViolation of an injector */
export function performFaults(
  { schedule, when, timeLimitMs, nemesisIntervalMs: intervalMs }: PlannedFaults,
  { isVirtual, writes = () => ({ [Symbol.dispose]: () => undefined }), ...surroundings }: FaultSurroundings,
): Promise<void> {
  if (when === undefined) return performSchedule({ ...surroundings, schedule });
  const probeMs = isVirtual ? probeMsMax.simulated : probeMsMax.real;
  const givesUpOnRenames = isVirtual && when === 'any';
  return performDense({ ...surroundings, schedule, writes, intervalMs, timeLimitMs, probeMs, givesUpOnRenames });
}
