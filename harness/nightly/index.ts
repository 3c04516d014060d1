export type { NightlyOptions } from './adapters/run-night.ts';
export { mergeNights, runNight } from './adapters/run-night.ts';
export { compareStored, storedComparisonText } from './compare-stored.ts';
export type { NightSummary } from './night.ts';
export { nightVerdicts } from './night.ts';
export { summaryForLog } from './night-reports.ts';
export type { Suite, SuiteTest } from './suite.ts';
