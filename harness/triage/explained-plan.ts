import type { ExplainedFailure } from '../explain/explain-failure.ts';
import { isSameViolation, saysLittle } from '../failure/violation.ts';
import { faultSubject } from '../judge/proofs.ts';
import { storedViolations } from '../lab/repeatable-run.ts';
import { withPortableHolds } from '../plan/held-functions.ts';
import { type RunPlan } from '../plan/run-plan.ts';
import { type RunResults } from '../report/write-report.ts';
import { readJson, runFiles } from '../run/run-store.ts';
import { readPlan } from '../run/stored-run.ts';
import { type Onset, onsetOf } from './onset.ts';
import type { Suspect } from './suspect.ts';

/** The steps that an explanation has left, for both builds. */
export type ExplainedPlan = Readonly<{
  plan: RunPlan;
  /** The subjects that a passing run of the baseline has to prove. */
  faults: readonly string[];
  /** As in `PairPlan`. */
  mayExcuse: boolean;
  /** In the stored run of the plan. Null: its seed says nothing new. */
  own: Onset | null;
}>;

/** `failure` null: there is no explanation, so the plan is that of the run. */
export async function explainedPlan(
  { violation, run }: Suspect,
  failure: ExplainedFailure | null,
): Promise<ExplainedPlan> {
  const { directories, enough = null, needsNoFault = false } = failure?.explained ?? {};
  const files = runFiles(directories?.result ?? run.files.directory);
  const plan: RunPlan = { ...withPortableHolds(readPlan(files)), isEdited: true };
  const isReduced = enough !== null || needsNoFault || plan.when === undefined;
  const { proved } = readJson(files.results) as RunResults;
  const same = (await storedViolations(files)).find((one) => isSameViolation(violation, one));
  // A race was found at one instruction, which the baseline lacks.
  const isComparable = files.directory !== run.files.directory && plan.races === undefined;
  return {
    plan,
    faults: isReduced ? proved.filter((subject) => subject.startsWith(faultSubject(''))) : [],
    mayExcuse: isReduced || !saysLittle(violation),
    own: same !== undefined && isComparable ? await onsetOf(plan, { files, violation: same }) : null,
  };
}
