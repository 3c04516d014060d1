/**
 * `replay`: runs a stored plan again, and compares the result with the stored run.
 *
 * Entry point: `replaySimulation`, and `replayPlan` for real nodes.
 *
 * Invariant: a simulated run is called the same only if its hash is.
 */

export { messageLines, replayMessages } from './replay-messages.ts';
export { replayedPlanText, replayPlan } from './replay-plan.ts';
export { replayedSimulationText, replaySimulation } from './replay-simulation.ts';
export { replayUntil, stoppedReplayText } from './replay-until.ts';
