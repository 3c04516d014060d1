import type { Combination } from './combinations.ts';

/** The kinds of faults and the workloads that a hunt could draw, and that no finished run had. */
export type Untried = Readonly<{ faults: readonly string[]; workloads: readonly string[] }>;

/** `injected`: the faults that a dense run really had; its `faults` only say which ones it was allowed. */
export type FinishedRun = Pick<Combination, 'faults' | 'workload'> &
  Readonly<{ injected?: readonly string[] | undefined }>;

/** `offered.faults`: entries of `--nemesis`. One variant or target stands for its whole kind. */
export function untried(offered: Untried, finished: readonly FinishedRun[]): Untried {
  const tried = new Set(finished.flatMap(({ faults, injected = faults }) => injected.map(kindOfEntry)));
  return {
    faults: [...new Set(offered.faults.map(kindOfEntry))].filter((kind) => !tried.has(kind)),
    workloads: offered.workloads.filter((name) => finished.every(({ workload }) => workload !== name)),
  };
}

/** The kind of an entry of `--nemesis`, without its variant and target. */
export function kindOfEntry(entry: string): string {
  return entry.replace(/[:@].*/, '');
}
