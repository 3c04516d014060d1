import type { RunPlan } from '../plan/run-plan.ts';

const usualIntervalMs = 1000;

/** The factor by which a run stretches the pauses between its looks and retries. The interval of a dense run is the pace of its system. */
export function slowness({ when, nemesisIntervalMs }: Pick<RunPlan, 'when' | 'nemesisIntervalMs'>): number {
  return when === undefined ? 1 : Math.max(1, nemesisIntervalMs / usualIntervalMs);
}
