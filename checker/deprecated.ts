// Deprecated names from version 0.1.0. The comment on each names its replacement.
export type {
  /** @deprecated Use `HistoryCheckOptions`. */
  HistoryQuestion,
} from './check-history.ts';
export {
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  checkAcceptorRules,
} from './claims/acceptor-rules.ts';
export {
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  checkAgreement,
} from './claims/agreement.ts';
export {
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  checkAppliedValues,
} from './claims/applied-values.ts';
export type {
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  AppliedClaim,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  ClaimedRun,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  DecidedClaim,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  FileState,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  JournalClaim,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  JournalClaims,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  RoundKind,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  TraceClaim,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  TraceClaims,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  VoteClaim,
} from './claims/claim-events.ts';
export {
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  checkCountedVotes,
} from './claims/counted-votes.ts';
export {
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  countTightEvents,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  type PickClaim,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  type TightRun,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  type TimedClaim,
} from './claims/tight-events.ts';
export {
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  type PossiblyChosen,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  possiblyChosen,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  type RoundBelow,
  /** @deprecated `ballotproof check RUN` checks what the nodes of a stored run recorded. */
  type UniversalReport,
} from './claims/universal-rule.ts';
export {
  /** @deprecated Pass `explain: true` to the check and the result to `explanationForms`. */
  anomalyPage,
} from './explain/anomaly-page.ts';
export {
  /** @deprecated Pass `explain: true` to the check and the result to `explanationForms`. */
  cycleSvg,
} from './explain/cycle-svg.ts';
export {
  /** @deprecated Use `Explanation`. */
  type ExplainedOperation,
  /** @deprecated Use `Explanation`. */
  type ExplainOptions,
  /** @deprecated Pass `explain: true` to the check and the result to `explanationForms`. */
  explainLinearizability,
  /** @deprecated Use `Explanation`. */
  type LinearizabilityExplanation,
} from './explain/explain-linearizability.ts';
export type {
  /** @deprecated Use `Explanation`. */
  PlainExplanation,
} from './explain/explain-plainly.ts';
export {
  /** @deprecated Use `Explanation`. */
  type ExplainedTransaction,
  /** @deprecated Pass `explain: true` to the check and the result to `explanationForms`. */
  explainTransactions,
  /** @deprecated Use `Explanation`. */
  type TransactionsExplanation,
} from './explain/explain-transactions.ts';
export {
  /** @deprecated Use `Explanation`. */
  type ExplanationInWords,
  /** @deprecated Pass `explain: true` to the check and the result to `explanationForms`. */
  explanationSentences,
} from './explain/explanation-sentences.ts';
export {
  /** @deprecated Pass `explain: true` to the check and the result to `explanationForms`. */
  minimalHistory,
} from './explain/minimal-history.ts';
export type {
  /** @deprecated Use `Explanation`. */
  OrderStep,
  /** @deprecated Use `Explanation`. */
  PartialOrder,
  /** @deprecated Use `Explanation`. */
  Trial,
} from './explain/partial-orders.ts';
export {
  /** @deprecated Pass `explain: true` to the check and the result to `explanationForms`. */
  timelineSvg,
} from './explain/timeline-svg.ts';
export {
  /** @deprecated Pass `explain: true` to the check and the result to `explanationForms`. */
  violationPage,
} from './explain/violation-page.ts';
export {
  /** @deprecated `readTable` detects the format of a file; `Format` lists all formats. */
  formats,
} from './history/formats/detect-format.ts';
export type {
  /** @deprecated Use `HistoryEvent`. */
  OpType,
} from './history/op.ts';
export type {
  /** @deprecated Use `opsOfTable`. */
  Operation,
} from './history/operation.ts';
export {
  /** @deprecated Use `opsOfTable`. */
  endings,
  /** @deprecated Use `opsOfTable`. */
  neverReturned,
} from './history/operation-table.ts';
export {
  /** @deprecated Use `opsOfTable`. */
  pairOps,
} from './history/pair-ops.ts';
export {
  /** @deprecated Use `readTable` and `opsOfTable`. */
  type History,
  /** @deprecated Use `readTable` and `opsOfTable`. */
  readHistory,
} from './history/read-history.ts';
export {
  /** @deprecated Use `HistoryEvent`. */
  type Completion,
  /** @deprecated Use `HistoryEvent`. */
  type Invocation,
  /** @deprecated `checkHistory` takes events; `readTable` reads them from a file. */
  TableBuilder,
} from './history/table-builder.ts';
export {
  /** @deprecated Use `opsOfTable`. */
  operationOfRow,
  /** @deprecated `checkHistory` takes events; `readTable` reads them from a file. */
  tableOfOps,
} from './history/table-rows.ts';
export {
  /** @deprecated Use `writeTable`. */
  ednLines,
  /** @deprecated Use `writeTable`. */
  jsonLines,
} from './history/write-table.ts';
export {
  /** @deprecated Use `checkHistory`. */
  type CheckOptions,
  /** @deprecated Use `checkHistory`. */
  checkLinearizability,
} from './linearizability/check-linearizability.ts';
export type {
  /** @deprecated Use `checkHistory`. */
  LinearizabilityResult,
  /** @deprecated Use `checkHistory`. */
  PartViolation,
  /** @deprecated Use `checkHistory`. */
  UndecidedPart,
} from './linearizability/linearizability-result.ts';
export type {
  /** @deprecated Use `Model`. */
  Outline,
} from './models/model.ts';
export {
  /** @deprecated Pass `model: 'multi-register'` and `initial` to `checkHistory`. */
  multiRegisterModel,
} from './models/multi-register.ts';
export {
  /** @deprecated Use `historyModels`, and pass a name to `checkHistory`. */
  type ModelName,
  /** @deprecated Use `historyModels`, and pass a name to `checkHistory`. */
  modelNamed,
  /** @deprecated Use `historyModels`, and pass a name to `checkHistory`. */
  modelNames,
  /** @deprecated Use `historyModels`, and pass a name to `checkHistory`. */
  namedModels,
} from './models/named-models.ts';
export {
  /** @deprecated Pass `model: 'register'` to `checkHistory`. */
  type RegisterInput,
  /** @deprecated Pass `model: 'register'` to `checkHistory`. */
  type RegisterState,
  /** @deprecated Pass `model: 'register'` to `checkHistory`. */
  type RegisterValue,
  /** @deprecated Pass `model: 'register'` to `checkHistory`. */
  registerModel,
} from './models/register.ts';
export {
  /** @deprecated Use `checkHistory` with `model: 'bank'`; the result is in `details`. */
  type BankError,
  /** @deprecated Use `checkHistory` with `model: 'bank'`; the result is in `details`. */
  type BankErrors,
  /** @deprecated Use `checkHistory` with `model: 'bank'`; the result is in `details`. */
  type BankOptions,
  /** @deprecated Use `checkHistory` with `model: 'bank'`; the result is in `details`. */
  type BankResult,
  /** @deprecated Use `checkHistory` with `model: 'bank'`; the result is in `details`. */
  checkBank,
} from './plain/check-bank.ts';
export {
  /** @deprecated Use `checkHistory` with `model: 'comments'`; the result is in `details`. */
  type CommentsError,
  /** @deprecated Use `checkHistory` with `model: 'comments'`; the result is in `details`. */
  type CommentsResult,
  /** @deprecated Use `checkHistory` with `model: 'comments'`; the result is in `details`. */
  checkComments,
} from './plain/check-comments.ts';
export {
  /** @deprecated Use `checkHistory` with `model: 'jepsen-counter'`; the result is in `details`. */
  type CounterRead,
  /** @deprecated Use `checkHistory` with `model: 'jepsen-counter'`; the result is in `details`. */
  type CounterResult,
  /** @deprecated Use `checkHistory` with `model: 'jepsen-counter'`; the result is in `details`. */
  checkCounter,
} from './plain/check-counter.ts';
export {
  /** @deprecated Use `checkHistory` with `model: 'long-fork'`; the result is in `details`. */
  checkLongFork,
  /** @deprecated Use `checkHistory` with `model: 'long-fork'`; the result is in `details`. */
  type Fork,
  /** @deprecated Use `checkHistory` with `model: 'long-fork'`; the result is in `details`. */
  type LongForkResult,
} from './plain/check-long-fork.ts';
export {
  /** @deprecated Use `checkHistory` with `model: 'monotonic'`; the result is in `details`. */
  checkMonotonic,
  /** @deprecated Use `checkHistory` with `model: 'monotonic'`; the result is in `details`. */
  type MonotonicResult,
  /** @deprecated Use `checkHistory` with `model: 'monotonic'`; the result is in `details`. */
  type Regression,
} from './plain/check-monotonic.ts';
export {
  /** @deprecated Use `checkHistory` with `model: 'sequential'`; the result is in `details`. */
  checkSequential,
  /** @deprecated Use `checkHistory` with `model: 'sequential'`; the result is in `details`. */
  type SequentialResult,
} from './plain/check-sequential.ts';
export {
  /** @deprecated Use `checkHistory` with `model: 'jepsen-set'`; the result is in `details`. */
  checkSet,
  /** @deprecated Use `checkHistory` with `model: 'jepsen-set'`; the result is in `details`. */
  type SetResult,
} from './plain/check-set.ts';
export {
  /** @deprecated Use `checkHistory` with `model: 'set-full'`; the result is in `details`. */
  checkSetFull,
  /** @deprecated Use `checkHistory` with `model: 'set-full'`; the result is in `details`. */
  type SetFullResult,
} from './plain/check-set-full.ts';
export {
  /** @deprecated Use `checkHistory` with `model: 'total-queue'`; the result is in `details`. */
  checkTotalQueue,
  /** @deprecated Use `checkHistory` with `model: 'total-queue'`; the result is in `details`. */
  type TotalQueueResult,
} from './plain/check-total-queue.ts';
export {
  /** @deprecated Use `checkHistory` with `model: 'jepsen-unique-ids'`; the result is in `details`. */
  checkUniqueIds,
  /** @deprecated Use `checkHistory` with `model: 'jepsen-unique-ids'`; the result is in `details`. */
  type UniqueIdsResult,
} from './plain/check-unique-ids.ts';
export {
  /** @deprecated Use `historyModels`, and pass a name to `checkHistory`. */
  plainCheckerNames,
} from './plain/named-plain-checkers.ts';
export type {
  /** @deprecated Use `checkHistory` with `model: 'jepsen-unique-ids'`; the result is in `details`. */
  PlainResult,
} from './plain/plain-result.ts';
export {
  /** @deprecated Every run plants such violations itself, to test its checkers. */
  plantLostAppend,
  /** @deprecated Every run plants such violations itself, to test its checkers. */
  plantStaleListRead,
  /** @deprecated Every run plants such violations itself, to test its checkers. */
  plantSwappedAppends,
} from './self-test/plant-list-violation.ts';
export {
  /** @deprecated Every run plants such violations itself, to test its checkers. */
  type Planting,
  /** @deprecated Every run plants such violations itself, to test its checkers. */
  plantLostWrite,
  /** @deprecated Every run plants such violations itself, to test its checkers. */
  plantStaleRead,
} from './self-test/plant-violation.ts';
export type {
  /** @deprecated Every run plants such violations itself, to test its checkers. */
  Choice,
} from './self-test/shuffled.ts';
export {
  /** @deprecated `ballotproof check RUN` reports it. */
  type Availability,
  /** @deprecated `ballotproof check RUN` reports it. */
  measureAvailability,
  /** @deprecated `ballotproof check RUN` reports it. */
  type TimeWindow,
  /** @deprecated `ballotproof check RUN` reports it. */
  windowsAfterHeals,
} from './statistics/measure-availability.ts';
export {
  /** @deprecated `ballotproof check RUN` reports it. */
  type Counts,
  /** @deprecated `ballotproof check RUN` reports it. */
  type Latencies,
  /** @deprecated `ballotproof check RUN` reports it. */
  type OperationSummary,
  /** @deprecated `ballotproof check RUN` reports it. */
  summarizeOperations,
} from './statistics/summarize-operations.ts';
export {
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  checkRegistersPlainly,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  Disagreement,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  type FuzzCounts,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  fuzzDeciders,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  fuzzRegisters,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  fuzzTransactions,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  type GeneratedRegisters,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  generateRegisters,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  modelLaws,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  plantableAnomalies,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  type RegisterFuzz,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  randomTransactions,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  type Sample,
  /** @deprecated Import it from `ballotproof/checker/testing`. */
  type TransactionShape,
} from './testing/index.ts';
export {
  /** @deprecated Use `checkHistory`. */
  checkTransactions,
  /** @deprecated Use `checkHistory`. */
  type TransactionCheckOptions,
  /** @deprecated Use `checkHistory`. */
  type TransactionsResult,
} from './transactions/check-transactions.ts';
export {
  /** @deprecated Use `consistencyModels`; `checkHistory` also accepts the aliases. */
  consistencyModel,
  /** @deprecated Catch `ModelError`. */
  UnknownModelError,
} from './transactions/consistency-models.ts';
export type {
  /** @deprecated Use `checkHistory`. */
  AnomalyCase,
} from './transactions/findings.ts';
export {
  /** @deprecated Use `HistoryEvent`. */
  type TransactionRow,
  /** @deprecated `checkHistory` takes events; `readTable` reads them from a file. */
  tableOfTransactions,
} from './transactions/table-of-transactions.ts';
export {
  /** @deprecated Catch `ModelError`. */
  TransactionError,
} from './transactions/transaction-error.ts';
export type {
  /** @deprecated Use `HistoryEvent`. */
  MicroOperation,
  /** @deprecated Use `historyModels`, and pass a name to `checkHistory`. */
  TransactionWorkload,
} from './transactions/transaction-table.ts';
export {
  /** @deprecated `invalid` outranks `unknown`, which outranks `valid`. */
  strongestVerdict,
} from './verdict.ts';
