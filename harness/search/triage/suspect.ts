import type { Standing, Violation } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { ExplainedFailure, ExplainRequest, FailingRun } from '../explain/explain-failure.ts';
import type { ReportedDifference } from '../replay/show-difference.ts';
import type { Observed } from './observed.ts';

/** A violation of a run, and the experiments that may be made on the tested program to find its standing. */
export type Suspect = Readonly<{
  violation: Violation;
  run: FailingRun;
  /** False: `explain` makes no experiments. */
  canExplain: boolean;
  /** Only the first call makes experiments. Null: the run does not repeat, or experiments are switched off. */
  explain(
    question: Partial<Pick<ExplainRequest, 'suspected' | 'endsAtSuspect' | 'deadline'>>,
  ): Promise<ExplainedFailure | null>;
  /** Runs another plan, whose other violations get a standing too. Null: the time is over. */
  attempt(plan: RunPlan): Promise<Observed | null>;
  /** Runs another plan as a test of its own: if it has this violation too, that gets a new standing. */
  alsoTest(plan: RunPlan): Promise<void>;
}>;

/** `standing` is absent if nobody has asked for it. `failure`: the explanation that was made for it. `shown` and `newRound`: only of a new one. */
export type Triaged = Violation &
  Readonly<{ standing?: Standing; failure?: ExplainedFailure; shown?: ReportedDifference }> &
  Pick<ExplainRequest, 'newRound'>;

export function isNew({ standing }: Pick<Triaged, 'standing'>): boolean {
  return standing === undefined || standing.is === 'new';
}
