/**
 * `hunt`, `replay`, `shrink` and `retest`: many runs of plans, on real or simulated nodes. docs/contributing/search.md explains them.
 *
 * Entry point: `huntSystem`, `retest`, and `planSearch` for the others.
 *
 * Invariant: runs are taken in the order in which they began, so the number of workers changes no verdict of a run.
 */

export { type FixedOptions, likelyCombinations } from './combinations.ts';
export { findAgain, foundAgainText, usualFindingTries } from './find-again.ts';
export type { HuntedSystem } from './hunt-report.ts';
export { type HuntContext, huntSystem } from './hunt-system.ts';
export { huntedSystemText } from './hunt-text.ts';
export { Laboratory } from './laboratory/laboratory.ts';
export { type RepeatableRun, storedFailure } from './laboratory/repeatable-run.ts';
export { sideFailureLines } from './laboratory/side-failures.ts';
export { messageLines, replayMessages } from './replay-messages.ts';
export { replayedPlanText, replayPlan } from './replay-plan.ts';
export { replayedSimulationText, replaySimulation } from './replay-simulation.ts';
export { replayUntil, stoppedReplayText } from './replay-until.ts';
export { type ChangedSystem, retest, retestedText, usualSeeds } from './retest.ts';
export { failedAssertions } from './retest-demands.ts';
export { explainScene, storedScene } from './scenes/explain-scene.ts';
export { shrinkPlan, shrunkPlanText } from './shrink-plan.ts';
export type { BaselineSystem } from './triage/baseline.ts';
export { findingsOfRun } from './triage/findings-of-run.ts';
export { nothingTried, triedLines, triedTogether } from './tried.ts';
export { withOwnersFiles } from './with-owners-files.ts';
