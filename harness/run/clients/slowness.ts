import type { RunPlan } from '#harness/plan';

const usualIntervalMs = 1000;

/** The factor by which a run stretches the pauses between its looks and retries. The interval of a dense run is the pace of its system. */
export function slowness({ schedule, nemesisIntervalMs }: Pick<RunPlan, 'schedule' | 'nemesisIntervalMs'>): number {
  return schedule.kind === 'dense' ? Math.max(1, nemesisIntervalMs / usualIntervalMs) : 1;
}
