/**
 * The files that a run leaves, and the folders that hold them.
 *
 * Entry point: `openRun` for a new run, and `runFiles` for a stored one.
 *
 * Invariant: all writes into a store pass `store-door.ts`, `stored-log.ts` or `stored-history.ts`, which mask secrets. It needs no cluster, and its readers
 * give today's types, with the help of `#upgrade`.
 */

export { AnswerFolder, type AnswerPlace } from './adapters/answer-folder.ts';
export { LogTimer, readLogTimes } from './adapters/log-times.ts';
export { rewriteLog, type StampedLines, StoredLog } from './adapters/stored-log.ts';
export {
  bundledYaml,
  type DefinitionPaths,
  definitionPlace,
  findDefinition,
  simulatedPlace,
} from './definition-place.ts';
export { exitText } from './exit-text.ts';
export { keepPrograms, keptProgram, programsOf } from './kept-programs.ts';
export { type LeaderSpan, LeaderSpans, leaderIn } from './leader-spans.ts';
export { LogLines, lineBytesMax } from './log-lines.ts';
export { makeStore, triesFolder } from './make-store.ts';
export { NodeFiles } from './node-files.ts';
export { hiddenNumber, opHider, secretNumberLengthMin, valueSecrets } from './op-hider.ts';
export { readCosts } from './read-costs.ts';
export { readScenes } from './read-scenes.ts';
export { readSteps } from './read-steps.ts';
export type { RunEvent, RunPhase } from './run-event.ts';
export {
  assertionRecords,
  nodeFiles,
  type RunLoss,
  type RunnerRecord,
  type RunObservations,
  relativeTo,
} from './run-observations.ts';
export {
  copyDefinition,
  createRun,
  newDirectory,
  openRun,
  pointLatest,
  type RunFiles,
  runFiles,
  type StoredRun,
} from './run-store.ts';
export {
  type IgnoredSetting,
  onPath,
  readSimulationRecord,
  type SimulationRecord,
  simulationModel,
  simulationRecord,
} from './simulation-record.ts';
export {
  maskInStore,
  storeCopy,
  storeEssential,
  storeFolder,
  storeJson,
  storeStream,
  storeText,
  storeWhole,
} from './store-door.ts';
export { StoredHistory } from './stored-history.ts';
export {
  otherVersionText,
  planAsStored,
  readLoss,
  readObservations,
  readOps,
  readPlan,
  readRunnerRecord,
} from './stored-run.ts';
