/**
 * The files that a run leaves, and the folders that hold them.
 *
 * Entry point: `openRun` for a new run, and `runFiles` for a stored one.
 *
 * Invariant: it needs no cluster, and the files of every earlier release still open.
 */

export { AnswerFolder, type AnswerPlace } from './adapters/answer-folder.ts';
export { claimFolder, hasLivingOwner } from './adapters/claim-folder.ts';
export {
  bundledYaml,
  type DefinitionPaths,
  definitionPlace,
  findDefinition,
  foldersUp,
  isReadable,
  simulatedPlace,
} from './definition-place.ts';
export { keepPrograms, keptProgram, programsOf } from './kept-programs.ts';
export { type LeaderSpan, LeaderSpans, leaderIn } from './leader-spans.ts';
export { LogLines, lineBytesMax } from './log-lines.ts';
export { makeStore } from './make-store.ts';
export { maskData } from './mask-data.ts';
export { opHider, valueSecrets } from './op-hider.ts';
export { appendEssential, ReservedRoom, writeEssential } from './reserved-room.ts';
export type { RunEvent, RunObserver, RunPhase } from './run-event.ts';
export { nodeFiles, type RunLoss, type RunObservations, relativeTo } from './run-observations.ts';
export {
  copyDefinition,
  createRun,
  newDirectory,
  openRun,
  pointLatest,
  type RunFiles,
  readJson,
  replaceFile,
  runFiles,
  type StoredRun,
  writeJson,
} from './run-store.ts';
export { sampleOf } from './sample-of.ts';
export {
  architectureOf,
  modelOf,
  onPath,
  readSimulationRecord,
  type SimulationRecord,
  secretDigests,
  simulationModel,
  simulationRecord,
} from './simulation-record.ts';
export { readLoss, readObservations, readPlan } from './stored-run.ts';
