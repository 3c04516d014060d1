import { monotonicMs } from '../adapters/monotonic-ms.ts';
import type { OperationTable } from '../history/operation-table.ts';
import type { CheckOptions } from '../linearizability/check-linearizability.ts';
import type { Verdict } from '../verdict.ts';
import { stoppedResult, type TransactionsResult } from './check-transactions.ts';
import { anomaliesForbiddenBy } from './consistency-models.ts';
import { type Decision, decideLevel } from './decide-level.ts';
import { Effort, LimitReached } from './effort.ts';
import { explainRefutation } from './explain-refutation.ts';
import { findAnomalies } from './find-anomalies.ts';
import { Findings } from './findings.ts';
import { areListsPrefixes, isolationLevels, type NamedLevel } from './isolation-levels.ts';
import { commitsOf } from './search/commits.ts';
import { sessionDetails } from './session-details.ts';
import { traceableReads } from './traceable-reads.ts';
import { type Asked, askedBy, type TransactionQuestion } from './transaction-question.ts';
import { info, none, ok, several } from './transaction-table.ts';
import { type JudgedTransactions, transactionVerdict } from './transaction-verdict.ts';
import { withViolation } from './with-violation.ts';

/**
 * Checks transactions against a consistency model. It first looks for the anomalies that the history shows directly. If there are none, it searches
 * an order of commits that the model allows, and verifies either that order or a few transactions that have none.
 * @throws ModelError if the model needs real time and the history has none
 * @throws TransactionError if the history does not consist of such transactions
 */
export function judgeTransactions(
  operations: OperationTable,
  question: TransactionQuestion,
  limits: CheckOptions = {},
): Verdict {
  const asked = askedBy(question);
  const { workload, model } = asked;
  if (anomaliesForbiddenBy([model]).size === 0) {
    const reason = `No anomaly of ${workload} is known to rule out ${model}, so it cannot be decided. Choose a model such as causal, read-committed or serializable.`;
    return { kind: 'unknown', reasons: [reason] };
  }
  const { now = monotonicMs, timeLimitMs = 60_000, memoryLimitBytes = 2 ** 30, onProgress, onInvalid } = limits;
  const onViolation = (sentence: string): void =>
    onInvalid?.({ kind: 'invalid', model: workload, evidence: [sentence] });
  const effort = new Effort(
    { now, timeLimitMs, memoryLimitBytes, onViolation, ...(onProgress && { onProgress }) },
    operations.size,
  );
  const found = effort.attempt({}, () => judge(operations, asked, effort));
  const result =
    found instanceof LimitReached
      ? { ...unproved, ...stoppedResult(operations, { workload, consistency: model }, found, effort) }
      : found;
  return { ...transactionVerdict(result, asked), details: { ...result, ...sessionDetails(operations, result, asked) } };
}

const unproved = { proved: [], duplicateWrites: 0, untracedReads: 0, ignoredReads: 0 } as const;

function judge(operations: OperationTable, asked: Asked, effort: Effort): JudgedTransactions {
  const { result, table, lists, lacksCycles } = findAnomalies(operations, asked, effort);
  const { level, model, hasRealTime } = asked;
  if (result.kind === 'invalid' || result.stopped !== null) return { ...unproved, ...result };
  if (level === undefined) return { ...unproved, ...withoutHindrances(operations, result, false) };

  effort.begin('order');
  const { table: traceable, ...leftOut } = traceableReads(table, asked.unwrittenReads, effort);
  const commits = commitsOf(traceable, asked.assumptions, effort, lists);
  const decide = (one: NamedLevel): Decision => decideLevel(commits, one, isolationLevels(hasRealTime), effort);
  // The order of a list has to agree with a stated order of commits. At the other levels, the search sees to that.
  const listed =
    lists !== null && operations.commit !== undefined && !areListsPrefixes(level)
      ? decide({ ...level, name: 'read-committed', view: 'committed', seesConflicts: false })
      : null;
  const isListed = listed === null || (!(listed.answer instanceof LimitReached) && listed.answer.kind === 'proved');
  const { answer, weaker } = isListed ? decide(level) : listed;
  const isWhole = leftOut.untracedReads + leftOut.ignoredReads === 0;
  const facts = {
    ...leftOut,
    proved: isWhole ? weaker.map(({ name }) => name) : [],
    duplicateWrites: table.writer.filter((writer) => writer === several).length,
    dependencyCount:
      result.dependencyCount ||
      commits.source.filter((version) => version !== none && version < commits.firstVersions).length,
  };
  if (answer instanceof LimitReached)
    return { ...result, ...facts, kind: 'unknown', stopped: { limit: answer.limit, stage: 'order' } };
  if (answer.kind === 'refuted') {
    const anomaly = explainRefutation(table, answer.rows, answer.refutation, answer.level.name);
    const findings = new Findings();
    findings.add(anomaly.type, () => anomaly);
    return {
      ...withViolation(
        result,
        findings,
        answer.broken.map(({ name }) => name),
        asked,
      ),
      ...facts,
    };
  }
  if (leftOut.untracedReads > 0 || lacksCycles) return { ...result, ...facts, kind: 'unknown' };
  return {
    ...withoutHindrances(operations, result, level.name === model),
    ...facts,
    proved: isWhole ? [level.name] : [],
    commitOrder: answer.order,
  };
}

/**
 * Turns `unknown` into `valid` if its reasons do not matter. An unfinished search for cycles does not if the model is proved. That no transaction
 * depends on another does not if all outcomes are known and some committed. Otherwise such a history has shown nothing.
 */
function withoutHindrances({ type }: OperationTable, found: TransactionsResult, isProved: boolean): TransactionsResult {
  const isHarmless = (reason: string): boolean =>
    reason === 'empty-transaction-graph' ? type.includes(ok) && !type.includes(info) : isProved;
  return found.anomalyTypes.every(isHarmless)
    ? { ...found, kind: 'valid', anomalyTypes: [], anomalies: {}, counts: {} }
    : found;
}
