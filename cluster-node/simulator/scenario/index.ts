/**
 * Scenarios for the built-in node: their format, how a seed draws one, and how it runs and is judged.
 *
 * Entry point: `drawScenario` and `runScenario`.
 *
 * Invariant: a scenario is plain data that decides the whole run.
 */

export { type Situation, situations } from './coverage.ts';
export { type DrawOptions, drawScenario } from './draw-scenario.ts';
export { type Protocol, protocols } from './draw-system.ts';
export { parseScenario } from './parse-scenario.ts';
export { runScenario, type ScenarioOptions } from './run-scenario.ts';
export { ScenarioError } from './scenario-error.ts';
export { scenarioText } from './scenario-text.ts';
export { convictingJudges, type SimJudge, type SimOutcome, type SimViolation } from './sim-outcome.ts';
export type {
  MessagePattern,
  MessageRule,
  SimFault,
  SimNetworkSetting,
  SimOperation,
  SimScenario,
} from './sim-scenario.ts';
