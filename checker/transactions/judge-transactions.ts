import { monotonicMs } from '../adapters/monotonic-ms.ts';
import type { OperationTable } from '../history/operation-table.ts';
import type { CheckOptions } from '../linearizability/check-linearizability.ts';
import { ModelError } from '../models/model.ts';
import type { Verdict } from '../verdict.ts';
import { checkTransactions, type TransactionsResult } from './check-transactions.ts';
import { anomaliesForbiddenBy, consistencyModel, modelsImpliedBy } from './consistency-models.ts';
import { type JudgedTransactions, judgeBySessions } from './judge-by-sessions.ts';
import type { UnwrittenReads } from './register-anomalies.ts';
import { checkSessions, type SessionLevel, sessionLevels } from './sessions/check-sessions.ts';
import { sessionVerdict } from './sessions/session-verdict.ts';
import { info, ok, type TransactionWorkload } from './transaction-table.ts';
import { transactionVerdict } from './transaction-verdict.ts';
import type { RegisterAssumptions } from './version-order.ts';
import { namedInRealTime, ordersVersionsInRealTime, realTimeOrder } from './versions-in-real-time.ts';

/** The options of a transaction check. */
export type TransactionQuestion = Readonly<{
  workload: TransactionWorkload;
  /** Default: `strict-serializable`, without real time `serializable`. */
  consistency: string | undefined;
  unwrittenReads: UnwrittenReads | undefined;
  hasRealTime: boolean;
}> &
  KeyAssumptions;

/** Assumptions about each register that order its versions. A wrong assumption leads to false positives. */
export type KeyAssumptions = Readonly<{
  /** Each is linearizable: its versions follow real time. */
  linearizableKeys?: boolean | undefined;
  /** Each is sequentially consistent: its versions follow the order of each process. */
  sequentialKeys?: boolean | undefined;
  /** If a transaction reads a register and then writes it, the written version comes after the version read. */
  writesFollowReads?: boolean | undefined;
}>;

/**
 * Checks transactions against a consistency model, using an exact method if there is one: the cycle search of
 * `checkTransactions`, the axioms of `checkSessions`, or both.
 *
 * Without real time, a history consists of sessions, and their order counts. `checkSessions` decides read committed, read
 * atomic and causal consistency, also where stronger models imply them. With real time, the models are those of Elle's
 * lattice, where the order of a process counts only for `causal` and for models with sessions or real time. `judgeBySessions` adds the axiom
 * that the model implies, and the versions of registers are ordered in real time if the model implies that.
 * @throws ModelError if the model needs real time and the history has none
 * @throws TransactionError if the history does not consist of such transactions
 */
export function judgeTransactions(
  table: OperationTable,
  question: TransactionQuestion,
  limits: CheckOptions = {},
): Verdict {
  const { workload, unwrittenReads, hasRealTime } = question;
  const asked = question.consistency ?? (hasRealTime ? 'strict-serializable' : 'serializable');
  const model = asked === 'causal' ? 'causal-cerone' : consistencyModel(asked);
  if (!hasRealTime && needsRealTime.test(model))
    throw new ModelError(`this history has no real-time order, and ${model} cannot be checked without it`);
  const { linearizableKeys = false, sequentialKeys = false, writesFollowReads = false } = question;
  const assumptions = { linearizableKeys, sequentialKeys, writesFollowReads };
  if (workload !== 'rw-register' && Object.values(assumptions).includes(true))
    throw new ModelError(`${assumptionNames} apply to transactions over registers only, and the model is ${workload}`);
  if (linearizableKeys && !hasRealTime)
    throw new ModelError('this history has no real-time order, and linearizable-keys cannot be used without it');
  const level = levelOf(model, hasRealTime);
  if (level === null && anomaliesForbiddenBy([model]).size === 0) {
    const reason = `No anomaly of ${workload} is known to rule out ${model}, so it cannot be decided. Choose a model such as causal, read-committed or serializable.`;
    return { kind: 'unknown', reasons: [reason] };
  }
  const { now = monotonicMs, timeLimitMs = 60_000, memoryLimitBytes = 2 ** 30, onProgress } = limits;
  const effort = { workload, now, timeLimitMs, memoryLimitBytes, ...(onProgress && { onProgress }) };
  const reads = unwrittenReads ?? (hasRealTime ? 'initial-state' : 'garbage-read');
  const sessions = level === null ? null : checkSessions(table, { ...effort, level, unwrittenReads: reads });
  const bySessions = sessions && sessionVerdict(sessions);
  const isExact = model === level && level !== 'serializable';
  if (bySessions && !hasRealTime) {
    // The axioms know neither the assumptions nor the anomalies that only lists have.
    const isWhole = isExact && workload === 'rw-register' && !Object.values(assumptions).includes(true);
    if (isWhole || bySessions.kind === 'invalid' || sessions.stopped !== null) return bySessions;
    // The search for cycles needs to know the writer of each value.
    if (sessions.duplicateWrites > 0)
      return isExact || bySessions.kind === 'unknown'
        ? bySessions
        : { kind: 'unknown', reasons: [ambiguous], details: sessions };
  }
  const deadlineMs = now() + timeLimitMs;
  const left = (): typeof effort => ({ ...effort, timeLimitMs: deadlineMs - now() });
  const asking = { ...assumptions, consistency: model, ...(unwrittenReads && { unwrittenReads }) };
  const check = (order: RegisterAssumptions = {}): TransactionsResult =>
    withoutEmptyGraph(table, checkTransactions(table, { ...left(), ...asking, ...order }));
  if (bySessions) {
    const byCycles = transactionVerdict(check());
    const details = { cycles: byCycles.details, sessions: bySessions.details };
    const isBySessions = bySessions.kind === 'invalid' || sessions.stopped !== null || (isExact && !hasRealTime);
    return { ...(byCycles.kind !== 'invalid' && isBySessions ? bySessions : byCycles), details };
  }
  if (!hasRealTime) return transactionVerdict(check());
  const withSessions = (found: TransactionsResult): JudgedTransactions =>
    judgeBySessions(table, found, { ...left(), unwrittenReads: reads });
  if (workload !== 'rw-register' || !ordersVersionsInRealTime(model)) return transactionVerdict(withSessions(check()));
  const ordered = check(realTimeOrder);
  if (ordered.not.length === 0) return transactionVerdict(withSessions(ordered));
  // Anomalies found without this order also rule out weaker models.
  const unordered = withSessions(check());
  const isFoundByOrder = ordered.kind === 'invalid' && unordered.kind !== 'invalid';
  return transactionVerdict(isFoundByOrder ? namedInRealTime(ordered) : unordered);
}

/** The names of the command-line flags. */
export const assumptionNames = 'linearizable-keys, sequential-keys and wfr-keys';

const ambiguous =
  'Several transactions wrote the same value to one key, so cycles cannot be searched. Write each value once.';

/** Names of models that order all transactions in real time. Session models order only the transactions of each process. */
const needsRealTime = /^(?:strict-|strong-(?!session-))/;

/** The session level that decides `model`, or that must also be satisfied; null if there is none. */
function levelOf(model: string, hasRealTime: boolean): SessionLevel | null {
  if (hasRealTime) return model === 'causal-cerone' ? model : null;
  const implied = modelsImpliedBy(model);
  return sessionLevels.findLast((level) => implied.has(level)) ?? null;
}

const emptyGraph = 'empty-transaction-graph';

/**
 * Turns an `unknown` result into `valid` if the only reason was that no transaction depends on another, all outcomes
 * are known and some committed: every order is then legal. If any crashed or none committed, the result stays
 * `unknown`.
 */
function withoutEmptyGraph({ type }: OperationTable, found: TransactionsResult): TransactionsResult {
  const isEmptyAlone = found.kind === 'unknown' && found.stopped === null && found.anomalyTypes.join() === emptyGraph;
  if (!isEmptyAlone || type.includes(info) || !type.includes(ok)) return found;
  return { ...found, kind: 'valid', anomalyTypes: [], anomalies: {}, counts: {} };
}
