import { readHistory } from '#checker';
import { readObservations } from '../run/stored-run.ts';
import type { Trial } from './laboratory/laboratory.ts';
import { metDemands } from './retest-demands.ts';
import type { ServedAttempt } from './retest-verdict.ts';
import { simulationCost } from './run-cost.ts';

/** `cost`: grows with the CPU time of the run, but is the same on every machine. `lacksHolds`: as in `RunFacts`. */
export type RetestAttempt = ServedAttempt & Readonly<{ cost: number; lacksHolds?: boolean }>;

/** A run with what it has served and reached. A pass proves a fix only together with that. Null: it was interrupted. */
export async function servedAttempt(trial: Trial | null): Promise<RetestAttempt | null> {
  if (trial === null) return null;
  const { attempt, judged } = trial;
  if (judged === null) return { ...attempt, proved: [], served: {}, cost: simulationCost(null) };
  const { files, judgement } = judged;
  const served: Record<string, number> = {};
  const { ops } = await readHistory(files.history);
  for (const { type, f } of ops) if (type === 'ok') served[f] = (served[f] ?? 0) + 1;
  const met = metDemands({ ops, assertions: readObservations(files)?.records?.assertions ?? [] });
  return {
    ...attempt,
    proved: judgement.proved,
    served,
    met,
    cost: simulationCost(files),
    lacksHolds: judgement.facts.lacksHolds === true,
  };
}
