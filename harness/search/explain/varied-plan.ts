/** Plans that are the same as that of a stored run up to some moment. Removing a step would change the run before it, so it is muted. */
import type { FaultPlan, FaultStep } from '#nemesis';
import type { RunPlan } from '../../plan/run-plan.ts';
import { withWindows } from '../edit-plan.ts';

/** The plan in which these steps, by their index, inject nothing. */
export function withMuted(plan: RunPlan, isMuted: (index: number) => boolean): RunPlan {
  const steps = plan.schedule.map((step, index): FaultStep => (isMuted(index) ? { ...step, isMuted: true } : step));
  return varied(plan, steps);
}

/** The plan in which a step has another fault. */
export function withReplaced(plan: RunPlan, index: number, fault: FaultPlan): RunPlan {
  const steps = plan.schedule.map(
    (step, at): FaultStep => (at === index ? { ...step, plan: fault, replaced: step.replaced ?? step.plan } : step),
  );
  return varied(plan, steps);
}

/** The dense plan that ends with the episode of a step. Other plans are short, and stay as they are. */
export function endingWith(plan: RunPlan, index: number): RunPlan {
  const cut =
    plan.when === undefined ? -1 : plan.schedule.findIndex((step, at) => at > index && step.isOpening === true);
  return varied(
    plan,
    plan.schedule.map((step, at): FaultStep => (at === cut ? { ...step, isCut: true } : step)),
  );
}

/** The judge demands only the faults that are left. The nodes keep their kind of clock, because that is set at their start. */
function varied(plan: RunPlan, schedule: readonly FaultStep[]): RunPlan {
  return { ...withWindows(plan, schedule), clock: plan.clock, isEdited: true };
}
