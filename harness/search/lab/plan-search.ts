import { removeAllLeftOvers } from '#harness/cluster';
import { type RunPlan, traitsOf } from '#harness/plan';
import { Laboratory, type LaboratoryContext } from './laboratory.ts';
import type { RepeatableRun } from './repeatable-run.ts';
import type { Search } from './search.ts';
import { smallerPlans } from './smaller-plans.ts';

export type SearchContext = LaboratoryContext & Readonly<{ tries: number }>;

/** Plans as cases, for `replay` and `shrink`. Runs on real nodes cannot be repeated, so they are all kept. */
export function planSearch(
  run: RepeatableRun,
  lab: Laboratory,
  { runner, store, tries }: SearchContext,
): Search<RunPlan> {
  let hasRun = false;
  return {
    tries: traitsOf(run.plan.environment).isVirtual ? 1 : tries,
    smaller: (plan) => smallerPlans(plan, run.resize),
    run: async (plan, unwanted) => {
      if (!hasRun) await removeAllLeftOvers({ store, environment: plan.environment, say: runner.say });
      // A system may refuse a smaller plan. But if it refuses the first one, it cannot run here at all.
      const trial = await lab.run(plan, run.open, { unwanted, mustStart: !hasRun });
      if (!trial?.judged) return trial?.attempt ?? null;
      hasRun = true;
      const { attempt, judged } = trial;
      if (!run.isSupervised) lab.settle(attempt.directory, true);
      return plan.operations === undefined ? { ...attempt, verdict: judged.results.verdict } : attempt;
    },
  };
}
