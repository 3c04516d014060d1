export { type FixedOptions, likelyCombinations } from './combinations.ts';
export { type HuntedSystem, huntedSystemText } from './hunt-report.ts';
export { type HuntPlace, huntSystem } from './hunt-system.ts';
export type { RepeatableRun } from './plan-search.ts';
export { replayedPlanText, replayPlan } from './replay-plan.ts';
export { replayedSimulationText, replaySimulation } from './replay-simulation.ts';
export { replayUntil, stoppedReplayText } from './replay-until.ts';
export { shrinkPlan, shrunkPlanText } from './shrink-plan.ts';
export { nothingTried, triedLines, triedTogether } from './tried.ts';
