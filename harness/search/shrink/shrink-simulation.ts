import { inOrder, type Job } from '#foundation';
import { workloadOfRun } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import { runFiles } from '#harness/stored';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { operationCount } from '../lab/run-cost.ts';
import type { Smaller } from '../lab/search.ts';
import type { Tally } from '../lab/tally.ts';
import type { Trials } from '../lab/trials.ts';
import { failureClues } from './failure-clues.ts';
import type { ShrunkCase } from './shrink-case.ts';
import { smallerSimulations } from './smaller-simulations.ts';

export type SimulationShrinking = Readonly<{
  trials: Trials<RunPlan>;
  workers: number;
  /** Called with each smaller plan that fails. */
  keep: (plan: RunPlan) => void;
}>;

/**
 * Makes the plan of a simulated run of a definition smaller while it fails in the same way. Each plan runs once. The first failing plan in
 * the order of `smallerSimulations` is kept, so the number of workers does not change the result.
 */
export async function shrinkSimulation(
  { files: stored, plan, open, resize }: RepeatableRun,
  { trials, workers, keep }: SimulationShrinking,
): Promise<ShrunkCase<RunPlan>> {
  const { parts } = await workloadOfRun(plan, (await open(plan)).profile);
  const isListable = parts.every(({ hasIndependentOps }) => hasIndependentOps === true);
  const rejected = new Set<string>();
  let best = { one: plan, files: stored };

  function* jobs(candidates: Iterable<Smaller<RunPlan>>): Iterator<Job<Smaller<RunPlan>>> {
    const taken = new Set<string>();
    for (const smaller of candidates) {
      const keys = [smaller.change, JSON.stringify(smaller.one)];
      if (rejected.has(smaller.change) || keys.some((key) => taken.has(key))) continue;
      for (const key of keys) taken.add(key);
      yield (unwanted) => trials.once(smaller.one, smaller.change, unwanted).then(() => smaller);
    }
  }
  const nextBest = async (): Promise<typeof best | null> => {
    const clues = { ...(await failureClues(best.files, best.one)), isListable, resize };
    for await (const { change, one } of inOrder(jobs(smallerSimulations(best.one, clues)), workers)) {
      const directory = trials.failureOf(one)?.directory ?? null;
      const files = directory === null ? null : runFiles(directory);
      // A run that ends sooner may have to repeat its final reads many times.
      const mayGrow = one.schedule.steps.length < best.one.schedule.steps.length || one.operations === undefined;
      if (files !== null && (mayGrow || operationCount(files) <= operationCount(best.files))) return { one, files };
      if (trials.isOver) break;
      rejected.add(change);
    }
    return null;
  };

  for (let next = await nextBest(); next !== null; next = await nextBest()) {
    best = next;
    keep(best.one);
  }
  const isComplete = !trials.isOver;
  const tally = await trials.repeat(best.one, 'the stored plan', ({ tries }: Tally) => tries > 0);
  return { one: best.one, tally, isComplete };
}
