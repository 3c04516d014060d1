export { findingsVerdict, findingText } from './finding-report.ts';
export { findingArguments, findings } from './findings.ts';
export { knownSystems } from './known-systems.ts';
export { loadDefinition } from './load-definition.ts';
export { loadSystem, systemNamed, systemOptions } from './load-system.ts';
export type { PublishedBug } from './published-bug.ts';
export { readRun, repeatableRun } from './read-run.ts';
export type { FindingReport } from './reproduce-finding.ts';
export { FindingUnavailable, tryFinding } from './try-finding.ts';
