import type { Combination } from './combinations.ts';

/** The kinds of faults and the workloads that a hunt could draw, and that no finished run had. */
export type Untried = Readonly<{ faults: readonly string[]; workloads: readonly string[] }>;

/** `injected`: the faults that a dense run really had; its `faults` only say which ones it was allowed. */
export type FinishedRun = Pick<Combination, 'faults' | 'workload'> &
  Readonly<{ injected?: readonly string[] | undefined }>;

/** `offered.faults`: entries of `--nemesis`. One variant or target stands for its whole kind. */
export function untried(offered: Untried, finished: readonly FinishedRun[]): Untried {
  const kindOf = (entry: string): string => entry.replace(/[:@].*/, '');
  const tried = new Set(finished.flatMap(({ faults, injected = faults }) => injected.map(kindOf)));
  return {
    faults: [...new Set(offered.faults.map(kindOf))].filter((kind) => !tried.has(kind)),
    workloads: offered.workloads.filter((name) => finished.every(({ workload }) => workload !== name)),
  };
}
