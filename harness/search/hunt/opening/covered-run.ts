import { type Coverage, reachedIn } from '#harness/coverage';
import type { RunPlan, SimulationOptions } from '#harness/plan';
import type { Trial } from '../../lab/laboratory.ts';

/** Makes an opening run of the tested build, and adds its code to the report. Null: the hunt is over. */
export async function coveredRun(
  plan: Pick<RunPlan, 'firstBuild'>,
  coverage: Pick<Coverage, 'change' | 'option' | 'addToReport' | 'isInUse'> | null,
  run: (options: SimulationOptions) => Promise<Trial | null>,
): Promise<Trial | null> {
  if (!coverage?.change) return run({});
  const { change } = coverage;
  // The programs of the baseline must not be listed as tested ones.
  const trial = await run({ coverage: plan.firstBuild === undefined ? coverage.option : change.marksOption });
  if (trial?.judged) {
    change.addToReport(reachedIn(trial.judged.files));
    coverage.addToReport(trial.judged.files);
  }
  // A program that checks its own code fails only because of the breakpoints.
  return trial?.attempt.verdict === 'valid' || !coverage.isInUse ? trial : ((await run({})) ?? trial);
}
