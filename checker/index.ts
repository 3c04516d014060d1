/**
 * The library `ballotproof/checker`: histories, data models and checkers. docs/library.md describes it. Other folders import more of it
 * through internal.ts.
 *
 * Entry point: `checkHistory`.
 *
 * Invariant: `invalid` comes with evidence, and a check that runs out of time or memory gives `unknown`.
 */

export { checkFile, type FileCheck, type FileCheckOptions } from './check-file.ts';
export { checkHistory, type HistoryCheckOptions, type HistoryVerdict } from './check-history.ts';
export { checkInWorker, type WorkerCheckOptions } from './check-in-worker.ts';
export { type Explanation, type ExplanationForms, explanationForms } from './explain/explanation.ts';
export type { Mapping } from './history/fields/mapping.ts';
export type { Format } from './history/formats/detect-format.ts';
export { HistoryError } from './history/history-error.ts';
export type { HistoryEvent, Op } from './history/op.ts';
export type { OperationTable } from './history/operation-table.ts';
export { type HistoryFile, type ReadOptions, readTable } from './history/read-table.ts';
export { opsOfTable } from './history/table-rows.ts';
export { writeTable } from './history/write-table.ts';
export { historyModels } from './known-models.ts';
export type { Progress } from './linearizability/budget.ts';
export { defineModel, type ModelDefinition } from './models/define-model.ts';
export { type AnyModel, type Attempt, type Model, ModelError } from './models/model.ts';
export { consistencyModels } from './transactions/consistency-models.ts';
export type { Verdict, VerdictKind } from './verdict.ts';
