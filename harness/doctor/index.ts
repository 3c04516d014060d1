/**
 * `doctor` and `systems check`: try a machine or a definition before a long run.
 *
 * Entry point: `checkMachine` and `checkSystem`.
 *
 * Invariant: it reports what it has tried for real, and gives each problem a remedy.
 */

export { calmCheckOptions, checkDeclarations, type Declarations } from './check-declarations.ts';
export type { CheckFinding } from './check-findings.ts';
export { checkSimulation } from './check-simulation.ts';
export { checkSystem } from './check-system.ts';
export { firstOperations } from './first-operations.ts';
export { TimeTrial } from './time-trial.ts';
export { TrialRuns } from './trial-runs.ts';
