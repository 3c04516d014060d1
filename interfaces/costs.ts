/**
 * `dials`, `packets`, `failedCalls` and `bytesWritten` count what has happened within one step. `memory` (bytes) and `openFiles` (without
 * the sockets of clients) are levels at the end of a step.
 */
export type CostKind = 'dials' | 'packets' | 'failedCalls' | 'bytesWritten' | 'memory' | 'openFiles';

/**
 * One count of a node, or with `peer` of its link to another node. Only `dials` and `packets` can have a `peer`, and `node` is their sender.
 * The value at index i is that of the step that begins i steps after time zero of the history. Null: it could not be read, or the node
 * was down and has no such level.
 */
export type CostSeries = Readonly<{ kind: CostKind; node: string; peer?: string; values: readonly (number | null)[] }>;

/**
 * The content of `costs.json`. A step is a second, and doubles while the run is too long for that. The last one may be cut short. All series
 * have the same length. A series that is zero throughout is left out. So are those of the `uncounted` kinds, which the environment cannot see.
 */
export type RunCosts = Readonly<{
  version: 1;
  stepMs: number;
  series: readonly CostSeries[];
  uncounted?: readonly CostKind[];
}>;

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
  /** What the baseline has cost. It only serves the report and the fingerprint. */
  baseline?: number | undefined;
}>;
