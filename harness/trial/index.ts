export type { CheckFinding } from './check-findings.ts';
export { checkSystem } from './check-system.ts';
export { checkMachine } from './check-machine.ts';
