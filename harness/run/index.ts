/**
 * The parts that the phases of a run use, such as clients and the recorder, and the files that a run stores.
 *
 * Entry point: `runWorkload`; the phases are in `harness/runner/phases`.
 *
 * Invariant: an operation whose outcome is in doubt is recorded as `info`.
 */

export { AnswerFolder, type AnswerPlace } from './adapters/answer-folder.ts';
export type { ClientNumbers } from './client-of-process.ts';
export { clientOfProcess } from './client-of-process.ts';
export { bundledYaml, findDefinition } from './definition-place.ts';
export { maskData } from './mask-data.ts';
export { opHider } from './op-hider.ts';
export { otherArchitecture, refuseOtherArchitecture } from './other-architecture.ts';
export { localReadWorkload } from './read-locally.ts';
export { readScenes } from './read-scenes.ts';
export { FileRecorder } from './recorder.ts';
export type { RunEvent } from './run-event.ts';
export { nodeFiles, type RunObservations, relativeTo } from './run-observations.ts';
export type { RunFiles } from './run-store.ts';
export { createRun, newDirectory, openRun, readJson, runFiles, type StoredRun, writeJson } from './run-store.ts';
export { readSimulationRecord } from './simulation-record.ts';
export { readObservations, readPlan } from './stored-run.ts';
export { workloadOf, workloadOfRun } from './workloads.ts';
