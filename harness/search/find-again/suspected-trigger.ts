/** What a search in the simulator says about the trigger of a violation on real nodes, and which faults are left to rule out. Pure. */
import { counted } from '#foundation';
import { type FaultPlan, tellingSorts, triggerSorts, withSteps } from '#nemesis';
import type { BegunStep } from '../explain/begun-steps.ts';
import { neededRuns } from '../test-files/file-verdict.ts';
import { exactNeeds } from '../triage/known-findings.ts';
import type { CarriedTrigger } from '../triage/suspect.ts';
import { type Course, healedMs } from './course.ts';
import type { Searched } from './find-again.ts';

/** `needs` holds once the other faults have had so many `passes`. `since`: the step of the real run that is like the trigger. */
export type Suspected = Readonly<{ needs: readonly string[]; passes: number; since?: BegunStep | undefined }>;

/** A trigger that would need more passes fails too rarely to be told from the other faults. */
const passing = { least: 6, most: 30 } as const;

/** `isOver`: whether the time has ended, so that experiments may be missing. */
export function suspectedTrigger(
  { found, attempts, obstacle }: Searched,
  isOver: boolean,
): Suspected | Extract<CarriedTrigger, { doubt: string }> {
  if (obstacle !== null) return { doubt: `it cannot be simulated: ${obstacle.replace(/\.$/, '')}` };
  if (isOver) return { doubt: 'the time ended during the search in the simulator' };
  if (found === null) return { doubt: `it did not come back in ${counted(attempts.length, 'simulation')}` };
  const { explained, tie, isDoubtful } = found;
  const needs = exactNeeds(explained ?? {});
  if (needs?.length === 0)
    return isDoubtful === false ? { needs, passes: 0 } : { doubt: 'in the simulator it also comes without any fault' };
  if (needs === undefined || !explained?.trigger || explained.enough === null || tie.step === undefined)
    return { doubt: 'the experiments in the simulator have shown no trigger' };
  if (isDoubtful === false) return { needs, passes: 0 };
  const { seeds, failedSeeds } = explained.enough;
  const passes = Math.max(passing.least, neededRuns({ failed: failedSeeds.length, runs: seeds.length }));
  if (failedSeeds.length > 0 && passes <= passing.most) return { needs, passes, since: tie.step };
  return {
    doubt: `its trigger in the simulator, "${tellingSorts(needs).join('+')}", fails too rarely to rule out others`,
  };
}

/** The steps from `since` on, and all others that may have done the harm, without the faults of these sorts. An overlap keeps its other parts. */
export function withoutSorts(
  { plan, steps, nearest, harmMs }: Course,
  sorts: readonly string[],
  since?: BegunStep,
): Pick<Course, 'plan' | 'steps'> {
  const isOther = (fault: FaultPlan): boolean => tellingSorts(triggerSorts(fault)).some((one) => !sorts.includes(one));
  const left = plan.schedule.steps.map(({ plan: fault }): FaultPlan | undefined => {
    if (fault.on !== 'overlap') return isOther(fault) ? fault : undefined;
    const parts = fault.parts.filter(isOther);
    return parts.length > 1 ? { ...fault, parts } : parts[0];
  });
  const fromMs = Math.min(harmMs, since?.effectMs ?? Infinity);
  return {
    plan: withSteps(
      plan,
      plan.schedule.steps.map((step, index) => ({ ...step, plan: left[index] ?? step.plan })),
    ),
    steps: steps.filter((one) => left[one.index] !== undefined && (nearest.includes(one) || healedMs(one) >= fromMs)),
  };
}
