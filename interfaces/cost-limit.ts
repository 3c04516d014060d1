import type { CostKind } from './costs.ts';

/**
 * The most that faults may cost in a run. A count is limited in each second, on each node or link. For `memory` and `openFiles`, the limit
 * is on the growth with each repetition of a fault. It is a part of the plan, so the run fails again without the baseline.
 */
export type CostLimit = Readonly<{
  cost: CostKind;
  most: number;
  /** A count has to stay above the limit for so many seconds in a row (default: 1). */
  seconds?: number | undefined;
  /** The role whose nodes it limits. Absent: the nodes are equal. */
  role?: string | undefined;
  /** What the baseline has cost. It only serves the report. */
  baseline?: number | undefined;
}>;
