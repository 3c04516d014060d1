import type { ExplainedFailure } from '../explain/explain-failure.ts';
import { isDamagedStart, saysLittle } from '../failure/violation.ts';
import { faultSubject } from '../judge/proofs.ts';
import { withPortableHolds } from '../plan/held-functions.ts';
import { type RunPlan, withoutEarlyEnd } from '../plan/run-plan.ts';
import { type RunResults } from '../report/write-report.ts';
import { readJson, runFiles } from '../run/run-store.ts';
import { readPlan } from '../run/stored-run.ts';
import type { Suspect } from './suspect.ts';

/** The steps that an explanation has left, for both builds. */
export type ExplainedPlan = Readonly<{
  plan: RunPlan;
  /** The subjects that a passing run of the baseline has to prove. */
  faults: readonly string[];
  /** As in `PairPlan`. */
  mayExcuse: boolean;
  /** As in `isDamagedStart`. */
  isDamagedStart: boolean;
  /** Whether the tested build has failed with this very plan and seed, and the baseline has not run them yet. */
  isOwnSeedNew: boolean;
}>;

/** `failure` null: there is no explanation, so the plan is that of the run. */
export function explainedPlan({ violation, run }: Suspect, failure: ExplainedFailure | null): ExplainedPlan {
  const { directories, enough = null, needsNoFault = false } = failure?.explained ?? {};
  const files = runFiles(directories?.result ?? run.files.directory);
  const plan: RunPlan = { ...withoutEarlyEnd(withPortableHolds(readPlan(files))), isEdited: true };
  const isReduced = enough !== null || needsNoFault || plan.when === undefined;
  const { proved } = readJson(files.results) as RunResults;
  return {
    plan,
    faults: isReduced ? proved.filter((subject) => subject.startsWith(faultSubject(''))) : [],
    mayExcuse: isReduced || !saysLittle(violation),
    isDamagedStart: isDamagedStart(violation, failure?.explained),
    // A race was found at one instruction, which the baseline lacks.
    isOwnSeedNew: files.directory !== run.files.directory && plan.races === undefined,
  };
}
