import { type Op, readHistory } from '#checker';
import { UsageError } from '#foundation';
import { type Evidence, evidenceOfRun, evidenceOfVerdict, partSubject } from '#harness/judge';
import { readObservations } from '#harness/stored';
import type { Trial } from './laboratory.ts';
import { metDemands } from './retest-demands.ts';
import { simulationCost } from './run-cost.ts';
import type { Attempt } from './search.ts';

/** `served`: the operations that succeeded, by function. `proved`: the subjects that were seen at work. `met`: the keys of `metDemands` (default: none). */
export type ServedAttempt = Attempt &
  Readonly<{
    served: Readonly<Record<string, number>>;
    proved: readonly string[];
    met?: readonly string[];
    evidence: Evidence;
  }>;

/** `cost`: grows with the CPU time of the run, but is the same on every machine. `lacksHolds`: as in `RunFacts`. */
export type RetestAttempt = ServedAttempt & Readonly<{ cost: number; lacksHolds?: boolean }>;

/** A run with what it has served and reached. A pass proves a fix only together with that. Null: it was interrupted. */
export async function servedAttempt(trial: Trial | null): Promise<RetestAttempt | null> {
  if (trial === null) return null;
  const { attempt, judged } = trial;
  if (judged === null)
    return { ...attempt, proved: [], served: {}, evidence: evidenceOfTrial(trial), cost: simulationCost(null) };
  const { files, judgement } = judged;
  const { ops } = await readHistory(files.history);
  const met = metDemands({ ops, assertions: readObservations(files)?.records?.assertions ?? [] });
  return {
    ...attempt,
    proved: judgement.proved,
    served: servedIn(ops),
    met,
    evidence: evidenceOfTrial(trial, ops, met.map(partSubject)),
    cost: simulationCost(files),
    lacksHolds: judgement.facts.lacksHolds === true,
  };
}

/** The evidence of a short run. Nodes that do not start, or refuse the first request, are a complaint. Pure. */
export function evidenceOfTrial(
  { attempt, judged, error }: Trial,
  ops: readonly Op[] = [],
  alsoShown: readonly string[] = [],
): Evidence {
  if (judged === null) return evidenceOfVerdict(attempt, { isComplaint: error instanceof UsageError });
  return evidenceOfRun({
    judgement: judged.judgement,
    violations: judged.cause.violations,
    ops,
    isShort: true,
    alsoShown,
  });
}

/** The number of operations that have succeeded, by name. Pure. */
export function servedIn(ops: readonly Op[]): Readonly<Record<string, number>> {
  const served = new Map<string, number>();
  for (const { type, f } of ops) if (type === 'ok') served.set(f, (served.get(f) ?? 0) + 1);
  return Object.fromEntries(served);
}
