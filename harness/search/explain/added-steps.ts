/**
 * The test of recovery pauses nodes, or cuts them off, outside the schedule. Muting a step also removes the pauses that follow it, so that step
 * would get the blame for them. These experiments remove only the pauses. If a failure needs them, they become steps.
 */

import type { Op } from '#checker';
import { type AddedFault, addedFaults, type Violation } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { FaultStep } from '#nemesis';
import { varied } from '../lab/edit-plan.ts';
import { type Answers, shownAnswers, withoutVoidAnswers } from './answers.ts';
import { type Experimenter, type Failed, odds } from './experimenter.ts';
import { afterRecovery } from './fresh-plans.ts';

/** `asSteps`: a run that fails with these faults as steps; null: it has not failed, so they may only have shifted the timing. */
export type NeededFaults = Readonly<{ faults: readonly AddedFault[]; asSteps: Failed | null }>;

/** What led to a violation. */
type Course = Pick<Failed, 'plan' | 'steps' | 'violation' | 'added'>;

/** A shorter step would end before its probe. */
const stepMsMin = 100;
/** So many failing runs have to lose their violation with the faults. */
const subjectsMax = 2;

/** The faults of the test of recovery that came before a violation. A node that fails this very test names them itself. Pure. */
export function recoveryFaultsBefore(ops: readonly Op[], { atMs, isOfRecoveryTest }: Violation): readonly AddedFault[] {
  if (isOfRecoveryTest === true) return [];
  return addedFaults(ops).filter(
    ({ purpose, injectedNs }) => purpose === 'recovery' && injectedNs / 1e6 <= (atMs ?? Number.POSITIVE_INFINITY),
  );
}

/** Whether a node has failed while such a fault was the latest one. That fault is then the first suspect. */
export function followsAddedFault({ violation, steps, added = [] }: Course): boolean {
  const lastMs = (added.at(-1)?.injectedNs ?? Number.NEGATIVE_INFINITY) / 1e6;
  const { node, atMs } = violation;
  if (node === undefined || atMs === null || added.length === 0) return false;
  return !steps.some(({ effectMs }) => effectMs > lastMs && effectMs <= atMs);
}

/** The failing runs on which an explanation rests. */
export function explainingRuns(given: Answers): readonly Failed[] {
  const answers = withoutVoidAnswers(given);
  const { last, milder } = shownAnswers(answers);
  const { best, measured = [] } = answers.fresh ?? {};
  const runs = best ? [best.run, ...measured] : [milder?.failing ?? last?.failing];
  return [...new Set(runs)].filter((run) => run?.outcome === 'fails');
}

/** Null: one of the runs fails without the faults of its test of recovery, or nothing is known. @throws OutOfTime */
export async function neededFaults(runs: readonly Failed[], lab: Experimenter): Promise<NeededFaults | null> {
  const [first] = runs;
  if (first === undefined || runs.some(({ added = [] }) => added.length === 0)) return null;
  let havePassed = true;
  for (const { plan } of runs.slice(0, subjectsMax)) {
    const { outcome } = await lab.run(withoutRecoveryTest(plan), 'without the test of recovery', {
      failing: odds.likely,
    });
    if (outcome === 'fails') return null;
    // Another violation does not clear the faults of this one.
    havePassed &&= outcome === 'passes';
  }
  const run = await lab.run(withAddedSteps(first), 'with the faults of the test of recovery as steps');
  const asSteps = run.outcome === 'fails' ? run : null;
  return asSteps === null && !havePassed ? null : { faults: first.added ?? [], asSteps };
}

function withoutRecoveryTest(plan: RunPlan): RunPlan {
  const { reliance } = plan;
  return reliance === undefined ? plan : { ...plan, reliance: { ...reliance, isMuted: true }, isEdited: true };
}

/**
 * The plan of a run up to its violation, with steps in place of its test of recovery. A test may repeat a pause many times, and only the longest
 * one becomes a step. Pure.
 */
export function withAddedSteps({ plan, steps: begun, violation, added = [] }: Course): RunPlan {
  const { schedule, nemesisIntervalMs: intervalMs } = plan;
  const isDense = schedule.kind === 'dense';
  /** The place in the schedule after the episode that was the latest at this time. */
  const placeAt = (ns: number): number => {
    const last = Math.max(-1, ...begun.flatMap(({ index, window }) => (window.injectedNs <= ns ? index : [])));
    const next = schedule.steps.findIndex(({ isOpening }, at) => at > last && (!isDense || isOpening === true));
    return next < 0 ? schedule.steps.length : next;
  };
  const byPlace = Map.groupBy(added, ({ injectedNs }) => placeAt(injectedNs));
  const end = placeAt((violation.atMs ?? Number.POSITIVE_INFINITY) * 1e6);
  const steps: FaultStep[] = [];
  for (let place = 0; place <= end; place++) {
    for (const one of longestOfEach(byPlace.get(place) ?? [])) {
      const { atMs = 0, healAfterMs = 0 } = steps.at(-1) ?? {};
      const step = {
        atMs: isDense || steps.length === 0 ? atMs : atMs + healAfterMs + Math.ceil(intervalMs / 2),
        healAfterMs: Math.max(stepMsMin, Math.ceil(lengthMs(one))),
        plan: { on: 'nodes', target: null, fault: one.fault },
      } as const;
      steps.push(isDense ? afterRecovery(step, plan) : step);
    }
    const step: FaultStep | undefined = schedule.steps[place];
    // The longer time limit must not let a step begin that the run has skipped.
    if (step !== undefined && place < end)
      steps.push(begun.some(({ index }) => index === place) ? step : { ...step, isMuted: true });
  }
  const { atMs = 0, healAfterMs = 0 } = steps.at(-1) ?? {};
  const timeLimitMs = isDense
    ? 2 * plan.timeLimitMs + Math.ceil(added.reduce((sum, one) => sum + lengthMs(one) + intervalMs, 0))
    : atMs + healAfterMs + Math.ceil(intervalMs / 2);
  return { ...withoutRecoveryTest(varied(plan, steps)), timeLimitMs };
}

function longestOfEach(faults: readonly AddedFault[]): readonly AddedFault[] {
  const groups = Map.groupBy(faults, ({ fault }) => JSON.stringify(fault));
  return Array.from(groups.values(), (same) =>
    same.reduce((best, one) => (lengthMs(one) > lengthMs(best) ? one : best)),
  );
}

function lengthMs({ injectedNs, endNs }: AddedFault): number {
  return (endNs - injectedNs) / 1e6;
}
