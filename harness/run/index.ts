export type { ClientNumbers } from './client-of-process.ts';
export { clientOfProcess } from './client-of-process.ts';
export type { RunEvent, RunPhase } from './run-event.ts';
export { runPhases } from './run-event.ts';
export { nodeFiles } from './run-observations.ts';
export type { RunFiles } from './run-store.ts';
export { newDirectory, openRun, readJson, runFiles, writeJson } from './run-store.ts';
export { readObservations, readPlan } from './stored-run.ts';
export { workloadOf, workloadOfRun } from './workloads.ts';
