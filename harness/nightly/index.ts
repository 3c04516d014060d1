/**
 * Runs a suite of commands for a night, and reports which findings are new.
 *
 * Entry point: `runNight`.
 *
 * Invariant: each result is stored at once, so an interrupted night can go on.
 */

export { nightOnWorkers } from './adapters/night-on-workers.ts';
export { mergeNights, type NightlyOptions, runNight } from './adapters/run-night.ts';
export { compareStored, storedComparisonText } from './compare-stored.ts';
export { folderBytes } from './kept-runs.ts';
export { type NightSummary, nightVerdicts } from './night.ts';
export { nightScreen } from './night-screen.ts';
export { removePassedOfNights } from './old-nights.ts';
export type { Suite, SuiteTest } from './suite.ts';
