export { type FailingScenario, findFailingScenario } from './near-run/find-failing-scenario.ts';
export { type ResentCommand, resentCommands } from './near-run/resent-commands.ts';
export { scenarioOfRun } from './near-run/scenario-of-run.ts';
export type { LifeDifference, LifeReplay } from './nodes/compare-life.ts';
export type { NodeReplay } from './nodes/replay-node.ts';
export { type RunReplay, replayRun } from './nodes/replay-run.ts';
export { replayText } from './nodes/replay-text.ts';
