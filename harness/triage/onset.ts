import { isDeepStrictEqual } from 'node:util';
import { readHistory } from '#checker';
import { begunSteps } from '../explain/begun-steps.ts';
import { isSameViolation, saysLittle, type Violation } from '../failure/violation.ts';
import type { Attempt } from '../lab/search.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import { isSameBefore } from '../run/run-difference.ts';
import { type RunFiles, runFiles } from '../run/run-store.ts';
import { readSimulationRecord } from '../run/simulation-record.ts';

/** How far a run got before a violation showed. `step`: the last one of the schedule that took effect, from 1. `operations`: of the clients. */
export type Onset = Readonly<{ step: number; operations: number }>;

type Sighting = Readonly<{ files: RunFiles; violation: Violation }>;

/** Within one step, the number of operations may differ this much by chance. */
const slack = { factor: 2, operations: 10 } as const;

/** Null: the run does not have the `wanted` violation. */
export async function onsetIn(
  { directory, violations = [] }: Attempt,
  plan: RunPlan,
  wanted: Violation,
): Promise<Onset | null> {
  const violation = violations.find((one) => isSameViolation(wanted, one));
  return violation === undefined || directory === null
    ? null
    : onsetOf(plan, { files: runFiles(directory), violation });
}

/** Whether one run of a plan needed more to fail than another. Null: that run did not fail. */
export function isLater(one: Onset | null, other: Onset | null): boolean {
  if (one === null || other === null) return other !== null;
  if (one.step !== other.step) return one.step > other.step;
  return one.operations > other.operations * slack.factor + slack.operations;
}

/**
 * Whether two runs of a plan have a violation at the same step. Any bug may lose a write somewhere in a step. So that counts only if it is
 * the very same write, or if the runs are equal until then.
 */
export async function isSameStep(plan: RunPlan, now: Sighting, old: Sighting): Promise<boolean> {
  const [one, other] = [await onsetOf(plan, now), await onsetOf(plan, old)];
  if (isLater(one, other) || isLater(other, one)) return false;
  if (!saysLittle(now.violation)) return true;
  const { operations = [], atMs } = now.violation;
  if (operations.length > 0) return isDeepStrictEqual(operations, old.violation.operations);
  const areSimulated = [now, old].every(({ files }) => readSimulationRecord(files) !== null);
  return areSimulated && isSameBefore([now.files, old.files], plan.nodes, atMs ?? Number.POSITIVE_INFINITY);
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
