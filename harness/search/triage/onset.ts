import type { Op } from '#checker';
import type { Violation } from '#harness/judge';
import type { BegunStep } from '../explain/begun-steps.ts';

/** How far a run got before a violation showed. `step`: the last one of the schedule, from 1. `operations`: of the clients. */
export type Onset = Readonly<{ step: number; operations: number }>;

/** Within one step, the number of operations may differ this much by chance. */
const slack = { factor: 2, operations: 10 } as const;

/** A build must not seem to last longer only because it lacks an action, or has a call at which a later fault strikes. Pure. */
export function onsetOf(
  { atMs, family }: Pick<Violation, 'atMs' | 'family'>,
  steps: readonly (BegunStep & Readonly<{ isLastTry: boolean }>)[],
  ops: readonly Op[],
): Onset {
  const untilMs = atMs ?? Number.POSITIVE_INFINITY;
  const inVain = steps.filter(({ isLastTry, window }) => isLastTry && window.outcome !== 'effective');
  // Wrong data shows whenever somebody reads it, so a step that has missed has passed like any other.
  const last = steps.findLast(
    (step) => step.effectMs <= untilMs && !inVain.includes(step) && (family === 'data' || !step.isIdle),
  );
  // The window of an action ends when it succeeds.
  const actions = steps.flatMap(({ fault, window }) => (fault.kind === 'action' ? window : []));
  const sent = ops
    .filter(({ type, process, timeNs }) => type === 'invoke' && process !== 'nemesis' && timeNs / 1e6 <= untilMs)
    .filter(({ timeNs }) => actions.every(({ injectedNs, endNs }) => timeNs < injectedNs || timeNs > endNs));
  return { step: (last?.index ?? -1) + 1, operations: sent.length };
}

/** Whether one run of a plan needed more to fail than another. Null: that run did not fail. */
export function isLater(one: Onset | null, other: Onset | null): boolean {
  if (one === null || other === null) return other !== null;
  if (one.step !== other.step) return one.step > other.step;
  return one.operations > other.operations * slack.factor + slack.operations;
}
