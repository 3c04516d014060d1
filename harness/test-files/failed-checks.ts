import { checkSubject } from '../judge/proofs.ts';
import { retestDemands } from '../lab/retest-demands.ts';
import { partialResults } from '../report/stored-results.ts';
import type { RunFiles } from '../run/run-store.ts';
import { readObservations } from '../run/stored-run.ts';

/** The checks that have failed in a run, and that a change could remove. The first check is that of the workload, which stays. */
export function failedChecks(files: RunFiles, allowedAssertions: readonly string[]): readonly string[] {
  const { facts, proved } = partialResults(files);
  const failed = (facts?.verdicts ?? []).slice(1).filter(({ verdict }) => verdict.kind === 'invalid');
  const assertions = readObservations(files)?.records?.assertions ?? [];
  return [
    ...failed.map(({ checker }) => checker).filter((checker) => proved?.includes(checkSubject(checker))),
    ...retestDemands({ ops: [], assertions, allowed: allowedAssertions }).keys(),
  ];
}
