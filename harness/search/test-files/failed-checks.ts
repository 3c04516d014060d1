import { checkSubject } from '#harness/judge';
import { partialResults } from '#harness/report';
import { type RunFiles, readObservations } from '#harness/stored';
import { retestDemands } from '../lab/retest-demands.ts';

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
