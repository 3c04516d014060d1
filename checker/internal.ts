// The parts of the checker that the other folders of this project use. Programs import `index.ts`.
export { checkFile, type FileCheck, type FileCheckOptions } from './check-file.ts';
export { checkFileSoon } from './check-file-soon.ts';
export { checkHistory, type HistoryQuestion, type HistoryVerdict } from './check-history.ts';
export { checkInWorker } from './check-in-worker.ts';
export { checkAcceptorRules } from './claims/acceptor-rules.ts';
export { checkAgreement } from './claims/agreement.ts';
export { checkAppliedValues } from './claims/applied-values.ts';
export type {
  ClaimedRun,
  FileState,
  JournalClaim,
  JournalClaims,
  RoundKind,
  TraceClaim,
  TraceClaims,
  VoteClaim,
} from './claims/claim-events.ts';
export { type ClaimList, claimsWhere } from './claims/claim-list.ts';
export { checkCountedVotes } from './claims/counted-votes.ts';
export { type Breach, claimViolations, Findings, listed } from './claims/findings.ts';
export { countTightEvents, type PickClaim, type TimedClaim } from './claims/tight-events.ts';
export { type PossiblyChosen, possiblyChosen, type RoundBelow, type UniversalReport } from './claims/universal-rule.ts';
export { type Ballot, NodeBits, VoteIndex } from './claims/vote-index.ts';
export { type Explanation, type ExplanationForms, explanationForms } from './explain/explanation.ts';
export { countAsGiven, type ExactCount, exactCount } from './history/exact-count.ts';
export { fieldMeanings, type Mapping } from './history/fields/mapping.ts';
export { formats } from './history/formats/detect-format.ts';
export { exactNumber } from './history/formats/exact-number.ts';
export { readLines } from './history/formats/read-lines.ts';
export { HistoryError } from './history/history-error.ts';
export { historyInStore } from './history/jepsen-store.ts';
export { type ErrorKind, errorKinds, type HistoryEvent, type Op, type OpType } from './history/op.ts';
export { type Operation, precedes } from './history/operation.ts';
export type { OperationTable } from './history/operation-table.ts';
export { pairOps } from './history/pair-ops.ts';
export { readHistory } from './history/read-history.ts';
export { readTable } from './history/read-table.ts';
export { TableBuilder } from './history/table-builder.ts';
export { operationOfRow, opsOfTable, tableOfOps } from './history/table-rows.ts';
export { ednLines, ednOfMinimal, jsonLines } from './history/write-table.ts';
export { historyModels, knownModel } from './known-models.ts';
export type { Progress } from './linearizability/budget.ts';
export { checkLinearizability } from './linearizability/check-linearizability.ts';
export { type Delivery, deliveries } from './log/check-log.ts';
export { compareOffsets, laterOffset, type Offset, offsetOf } from './log/offset.ts';
export {
  highestOffset,
  type Message,
  messagesOf,
  offsetAfter,
  type PollAnswer,
  pollAnswer,
} from './log/poll-answer.ts';
export { canonicalJson } from './models/json.ts';
export { type AnyModel, ModelError } from './models/model.ts';
export { isModelFile, ModelFileError } from './models/model-file.ts';
export { anomalySentence, otherAnomalies, withAnomaly } from './naming/anomaly-sentence.ts';
export { assertionFails, assertionGoals, assertionsHold, isFailedAssertion } from './oracles/assertions-hold.ts';
export { busError, crashReader, runtimeError } from './oracles/crash-reports.ts';
export type {
  AssertionGap,
  IdleComparison,
  LocalRead,
  NodeRecords,
  ProbeKey,
  Probes,
  RunRecords,
  SeenAssertion,
  SeenDigest,
  SeenLeader,
  SeenRole,
} from './oracles/oracle.ts';
export { lacksAnswers, oracleVerdicts } from './oracles/oracle-verdicts.ts';
export { sdkAssertions } from './oracles/sdk-assertions.ts';
export { digestProblems, type NodeDigest } from './oracles/state-digests.ts';
export { checkEcho } from './plain/check-echo.ts';
export { checkFinalSums } from './plain/check-final-sums.ts';
export { checkSet } from './plain/check-set.ts';
export { plantLostAppend, plantStaleListRead, plantSwappedAppends } from './self-test/plant-list-violation.ts';
export { logPlantings } from './self-test/plant-log-violation.ts';
export {
  plantLostElement,
  plantLostMessage,
  plantSecondHolder,
  plantSkippedMessage,
} from './self-test/plant-object-violation.ts';
export { plantStaleRegisterRead } from './self-test/plant-stale-register.ts';
export { type Planting, plantLostWrite, plantStaleRead } from './self-test/plant-violation.ts';
export { plantForeignEvent, plantMissedEvent, plantRepeatedEvent } from './self-test/plant-watch-violation.ts';
export {
  plantForgottenRead,
  plantLostAdd,
  plantOldToken,
  plantRepeatedAdd,
  plantRepeatedAnswer,
  plantWrongEcho,
  plantWrongSum,
  plantWrongTotal,
} from './self-test/plant-wrong-answer.ts';
export type { Choice } from './self-test/shuffled.ts';
export { measureAvailability, type TimeWindow } from './statistics/measure-availability.ts';
export { readsAndWrites } from './statistics/reads-and-writes.ts';
export { stableLatencies } from './statistics/stable-latencies.ts';
export { type OperationSummary, summarizeOperations } from './statistics/summarize-operations.ts';
export { checkTransactions } from './transactions/check-transactions.ts';
export { anomaliesForbiddenBy, consistencyModel } from './transactions/consistency-models.ts';
export { TransactionError } from './transactions/transaction-error.ts';
export type { TransactionWorkload } from './transactions/transaction-table.ts';
export { anomalySentences, noCompleteMethod } from './transactions/transaction-verdict.ts';
export { strongestVerdict, type Verdict, type VerdictKind } from './verdict.ts';
export { pollOf } from './watch/poll.ts';
