export type { CheckFinding } from './check-findings.ts';
export { checkMachine } from './check-machine.ts';
export { checkSystem } from './check-system.ts';
export { type LoadCounts, SteadyLoad } from './steady-load.ts';
