import { isDeepStrictEqual } from 'node:util';
import { readHistory } from '#checker';
import { begunSteps } from '../explain/begun-steps.ts';
import { saysLittle, type Violation } from '../failure/violation.ts';
import type { Trial } from '../lab/laboratory.ts';
import { type RetestAttempt, servedAttempt } from '../lab/served-attempt.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import { type RunFiles } from '../run/run-store.ts';

/** How far a run got before a violation showed. `step`: the last one of the schedule that took effect, from 1. `operations`: of the clients. */
export type Onset = Readonly<{ step: number; operations: number }>;

/** A run, with an onset for each of its violations. It needs its files no more. */
export type Observed = RetestAttempt & Readonly<{ onsets: readonly Onset[]; hasEndedEarly: boolean }>;

type Sighting = Readonly<{ files: RunFiles; violation: Violation }>;

/** Within one step, the number of operations may differ this much by chance. */
const slack = { factor: 2, operations: 10 } as const;

/** Null: the run was interrupted. */
export async function observed(trial: Trial | null, plan: RunPlan): Promise<Observed | null> {
  const attempt = await servedAttempt(trial);
  if (attempt === null) return null;
  const { violations = [] } = attempt;
  const files = trial?.judged?.files;
  const onsets = files ? await Promise.all(violations.map((violation) => onsetOf(plan, { files, violation }))) : [];
  return { ...attempt, onsets, hasEndedEarly: plan.endsAtViolation === true && violations.length > 0 };
}

/** Whether one run of a plan needed more to fail than another. Null: that run did not fail. */
export function isLater(one: Onset | null, other: Onset | null): boolean {
  if (one === null || other === null) return other !== null;
  if (one.step !== other.step) return one.step > other.step;
  return one.operations > other.operations * slack.factor + slack.operations;
}

/** Whether two runs of a plan have a violation at the same step. Any bug may lose a write somewhere in a step, so it has to be the very same write. */
export async function isSameStep(plan: RunPlan, now: Sighting, old: Sighting): Promise<boolean> {
  if (!(await isSameOnset(plan, now, old))) return false;
  const { operations = [] } = now.violation;
  return (
    !saysLittle(now.violation) || (operations.length > 0 && isDeepStrictEqual(operations, old.violation.operations))
  );
}

export async function isSameOnset(plan: RunPlan, now: Sighting, old: Sighting): Promise<boolean> {
  const [one, other] = [await onsetOf(plan, now), await onsetOf(plan, old)];
  return !isLater(one, other) && !isLater(other, one);
}

async function onsetOf(plan: RunPlan, { files, violation }: Sighting): Promise<Onset> {
  const { ops } = await readHistory(files.history);
  const untilMs = violation.atMs ?? Number.POSITIVE_INFINITY;
  const steps = begunSteps(ops, plan).filter(({ isIdle, effectMs }) => !isIdle && effectMs <= untilMs);
  const sent = ops.filter(
    ({ type, process, timeNs }) => type === 'invoke' && process !== 'nemesis' && timeNs / 1e6 <= untilMs,
  );
  return { step: (steps.at(-1)?.index ?? -1) + 1, operations: sent.length };
}
