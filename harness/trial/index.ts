export type { CheckFinding } from './check-findings.ts';
export { checkSystem } from './check-system.ts';
