import { monotonicMs } from '../adapters/monotonic-ms.ts';
import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { type LinearizabilityResult, notLinearizableEither } from '../linearizability/linearizability-result.ts';
import type { AnyModel } from '../models/model.ts';
import type { TransactionQuestion } from '../transactions/transaction-question.ts';
import type { Verdict } from '../verdict.ts';
import { type ExplainOptions, explainLinearizability } from './explain-linearizability.ts';
import { explainTransactions } from './explain-transactions.ts';
import type { Explanation } from './explanation.ts';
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

/** Explains a verdict of `checkLinearizability`; empty unless it is `invalid`. @throws ModelError */
export function explainResult(
  table: OperationTable,
  model: AnyModel | string,
  { violations }: LinearizabilityResult,
  { now = monotonicMs, timeLimitMs = limitMaxMs }: ExplainOptions = {},
): readonly Explanation[] {
  const deadlineMs = now() + timeLimitMs;
  return violations
    .slice(0, explainedMax)
    .map((violation) => explainLinearizability(table, model, violation, { now, timeLimitMs: deadlineMs - now() }));
}

/** The evidence for an `invalid` verdict, with the explanations' headlines replacing the deciders' first findings. */
export function explainedEvidence(
  { evidence, violations }: LinearizabilityResult & Readonly<{ kind: 'invalid' }>,
  explanations: readonly Explanation[],
): readonly string[] {
  const reported = explanations.flatMap((each) => (each.kind === 'linearizability' ? [headline(each)] : []));
  if (reported.length === 0) return evidence;
  const others = violations.slice(reported.length).map(({ key }) => JSON.stringify(key));
  return others.length === 0 ? reported : [...reported, notLinearizableEither(others)];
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
