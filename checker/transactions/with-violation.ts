import type { TransactionsResult } from './check-transactions.ts';
import { byStrength, modelsLeftBy, ruledOutWith } from './consistency-models.ts';
import type { Findings } from './findings.ts';
import { implies, isolationLevels } from './isolation-levels.ts';
import type { Asked } from './transaction-question.ts';

/** Adds forbidden anomalies to a result. They rule out the asked model, the models in `broken`, and all that imply one of these. */
export function withViolation(
  result: TransactionsResult,
  findings: Findings,
  broken: readonly string[],
  { model, hasRealTime }: Asked,
): TransactionsResult {
  const known = [...result.not, ...result.alsoNot];
  const levels = isolationLevels(hasRealTime);
  const failed = levels.filter(
    ({ name }) => name === model || broken.includes(name) || (!hasRealTime && known.includes(name)),
  );
  const implying = levels.filter((level) => failed.some((other) => implies(level, other))).map(({ name }) => name);
  const names = hasRealTime && broken.length === 0 ? [model] : [model, ...implying];
  // With times, causal consistency has sessions, and the models above it in the lattice do not.
  const { not, alsoNot } = ruledOutWith(names.filter((name) => !hasRealTime || name !== 'causal-cerone'));
  const ruledOut = byStrength([...known, ...names, ...not, ...alsoNot]);
  const { types } = findings;
  // A result that was unknown has only the reasons for that.
  const earlier = result.kind === 'invalid' ? result : { anomalyTypes: [], anomalies: {}, counts: {} };
  return {
    ...result,
    kind: 'invalid',
    anomalyTypes: [...earlier.anomalyTypes, ...types].sort(),
    anomalies: { ...earlier.anomalies, ...Object.fromEntries(types.map((type) => [type, findings.casesOf(type)])) },
    counts: { ...earlier.counts, ...Object.fromEntries(types.map((type) => [type, findings.countOf(type)])) },
    allowedAnomalyTypes: result.allowedAnomalyTypes.filter((type) => !types.includes(type)),
    ...ruledOut,
    notRuledOut: modelsLeftBy(ruledOut),
  };
}
