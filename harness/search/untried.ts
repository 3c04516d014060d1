import { faultName, faultSource, kindOfWord } from '#nemesis';
import type { Combination } from './combinations.ts';

/** The kinds of faults and the workloads that a hunt could draw, and that no finished run had. */
export type Untried = Readonly<{ faults: readonly string[]; workloads: readonly string[] }>;

/** `injected`: the faults that a run really had; its `faults` only say which ones it was allowed. */
export type FinishedRun = Pick<Combination, 'faults' | 'workload'> &
  Readonly<{ injected?: readonly string[] | undefined }>;

/** `offered.faults`: entries of `--nemesis`. One variant or target stands for its whole kind. */
export function untried(offered: Untried, finished: readonly FinishedRun[]): Untried {
  const tried = new Set(finished.flatMap(({ faults, injected = faults }) => injected.flatMap(namesOfEntry)));
  return {
    faults: [...new Set(offered.faults.flatMap(namesOfEntry))].filter((kind) => !tried.has(kind)),
    workloads: offered.workloads.filter((name) => finished.every(({ workload }) => workload !== name)),
  };
}

/** The names of the faults in an entry of `--nemesis`, without variants and targets. */
export function namesOfEntry(entry: string): readonly string[] {
  const parts = entry.split('+').flatMap((part) => {
    const name = part.replace(/[:@=].*/, '').trim();
    return name === 'none' ? [] : { kind: kindOfWord(name) ?? 'own', name };
  });
  // With a fault at a system call, `+kill` and `+power` only say how it ends.
  const hasEnding = parts.some(({ kind }) => faultSource(kind).isAtCalls === true);
  return parts.filter(({ kind }) => !hasEnding || (kind !== 'kill' && kind !== 'power')).map(faultName);
}
