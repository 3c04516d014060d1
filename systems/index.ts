export { findingsVerdict, findingText } from './finding-report.ts';
export { findingArguments, findings, type PublishedBug } from './findings.ts';
export { knownSystems } from './known-systems.ts';
export { loadDefinition } from './load-definition.ts';
export { loadSystem, systemNamed, systemOptions } from './load-system.ts';
export { readRun, repeatableRun } from './read-run.ts';
export type { FindingReport } from './reproduce-finding.ts';
export { FindingUnavailable, tryFinding } from './try-finding.ts';
