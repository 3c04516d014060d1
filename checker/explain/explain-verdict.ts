import { monotonicMs } from '../adapters/monotonic-ms.ts';
import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import {
  type LinearizabilityResult,
  leftUndecided,
  notLinearizableEither,
  type PartViolation,
} from '../linearizability/linearizability-result.ts';
import type { AnyModel } from '../models/model.ts';
import type { TransactionQuestion } from '../transactions/transaction-question.ts';
import type { Verdict } from '../verdict.ts';
import { type ExplainOptions, explainLinearizability } from './explain-linearizability.ts';
import { explainTransactions } from './explain-transactions.ts';
import type { Explanation } from './explanation.ts';
import { withFirstViolation } from './first-violation.ts';
import { headline } from './headline.ts';

/** The maximum number of parts to explain. The verdict only names the rest. */
const explainedMax = 3;
/** Bounds on the total time for all explanations. The minimum applies even if the check used up its time limit. */
const limitMaxMs = 5_000;
const limitMinMs = 500;

/** The time budget for explanations, given a check that began at `startMs` on the clock `now` with the limit `timeLimitMs`. */
export function explanationLimits(
  { now = monotonicMs, timeLimitMs = Infinity }: ExplainOptions,
  startMs: number,
): Required<ExplainOptions> {
  const leftMs = timeLimitMs - (now() - startMs);
  return { now, timeLimitMs: Math.min(limitMaxMs, Math.max(limitMinMs, leftMs)) };
}

/** Puts the violations of `checkLinearizability` in the order of time, and explains the first ones, all within one budget. @throws ModelError */
export function explainViolations(
  table: OperationTable,
  model: AnyModel | string,
  found: readonly PartViolation[],
  { now = monotonicMs, timeLimitMs = limitMaxMs }: ExplainOptions = {},
): Readonly<{ violations: readonly PartViolation[]; explanations: readonly Explanation[] }> {
  const deadlineMs = now() + timeLimitMs;
  const violations = withFirstViolation(table, model, found, { now, timeLimitMs });
  const explanations = violations
    .slice(0, explainedMax)
    .map((violation) => explainLinearizability(table, model, violation, { now, timeLimitMs: deadlineMs - now() }));
  return { violations, explanations };
}

/** The evidence for an `invalid` verdict, with the explanations' headlines replacing the deciders' first findings. */
export function explainedEvidence(
  { evidence, violations, undecided }: LinearizabilityResult & Readonly<{ kind: 'invalid' }>,
  explanations: readonly Explanation[],
): readonly string[] {
  const reported = explanations.flatMap((each) => (each.kind === 'linearizability' ? [headline(each)] : []));
  if (reported.length === 0) return evidence;
  const others = violations.slice(reported.length).map(({ key }) => JSON.stringify(key));
  return [...reported, ...(others.length === 0 ? [] : [notLinearizableEither(others)]), ...leftUndecided(undecided)];
}

/** The operation that the first explanation blames. */
export function culpritOf([first]: readonly Explanation[]): Operation | undefined {
  return first?.kind === 'linearizability' ? first.operations[first.culprit] : undefined;
}

/** The explanation of a verdict of `judgeTransactions`, if there is one. @throws TransactionError */
export function explainJudgement(
  table: OperationTable,
  verdict: Verdict,
  question: TransactionQuestion,
  options: ExplainOptions = {},
): readonly Explanation[] {
  if (verdict.kind !== 'invalid') return [];
  const explanation = explainTransactions(table, verdict, question, options);
  return explanation === null ? [] : [explanation];
}
