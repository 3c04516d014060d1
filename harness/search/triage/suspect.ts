import type { Ease, Violation } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { ExplainedFailure, ExplainRequest, FailingRun } from '../explain/explain-failure.ts';
import type { LaboratoryContext } from '../lab/laboratory.ts';
import type { SideFailure } from '../lab/side-failures.ts';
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
    question: Partial<Pick<ExplainRequest, 'suspected' | 'endsAtSuspect' | 'listedEase' | 'deadline'>>,
  ): Promise<ExplainedFailure | null>;
  /** Runs another plan, whose other violations get a standing too. Null: the time is over. */
  attempt(plan: RunPlan): Promise<Observed | null>;
  /** Runs another plan as a test of its own: if it has this violation too, that gets a new standing. */
  alsoTest(plan: RunPlan): Promise<void>;
  /** Looks for it in the simulator. Only the first call does. Null or absent: that is only for real nodes, or switched off. */
  carry?(question: Pick<Sighting, 'triggers' | 'listedEase'>): Promise<Carried | null>;
}>;

/** A violation on real nodes that an entry of `known` may cover. */
export type Sighting = Required<LaboratoryContext> &
  Readonly<{
    directory: string;
    violation: Violation;
    workers: number;
    /** `listed`: the sorts of trigger of those entries. Absent: its trigger is not in question. */
    triggers?: Readonly<{ listed: readonly string[]; isListed: (needs: readonly string[]) => boolean }>;
    listedEase?: Ease | undefined;
    /** Takes a failure that an experiment has met by chance. True: its files have to stay. */
    takeOther: (other: SideFailure) => boolean;
  }>;

/** The sorts of faults that a sighting needs, or why they are not known, as a part of a sentence. */
export type CarriedTrigger = Readonly<{ needs: readonly string[] }> | Readonly<{ doubt: string }>;

/** `ease`: how easily it comes in the simulator. */
export type Carried = Readonly<{ trigger?: CarriedTrigger; ease?: Ease | undefined }>;

/** Carries a sighting into the simulator. Null: its nodes are not real ones on this machine. */
export type Carry = (sighting: Sighting) => Promise<Carried | null>;

/** A violation with what the experiments for its standing have left. `failure`: its explanation. `shown` and `failedAgain`: only of a new one. */
export type Triaged = Violation &
  Readonly<{ failure?: ExplainedFailure; shown?: ReportedDifference }> &
  Pick<ExplainRequest, 'failedAgain'>;

export function isNew({ standing }: Pick<Violation, 'standing'>): boolean {
  return standing === undefined || standing.is === 'new';
}
