import type { Op } from '#checker';
import { nemesisEvent } from '../judge/fault-windows.ts';
import type { RunPlan } from '../plan/run-plan.ts';

/** For each leader that a dense run has removed to wait for the next one, the time that this took; null: none came. */
export function failoversMs(ops: readonly Op[], { schedule }: Pick<RunPlan, 'schedule'>): readonly (number | null)[] {
  return ops.flatMap((op) => {
    const event = nemesisEvent(op);
    if (event?.phase !== 'inject' || event.cue?.on !== 'leader-change') return [];
    // Only at the start of an episode is the rest of the cluster healthy.
    const before = schedule[event.window - 1];
    if (before?.isOpening !== true || before.untilStep !== 1 || schedule[event.window]?.aim !== 'leader') return [];
    return [event.cue.node === null ? null : event.cue.waitedMs];
  });
}
