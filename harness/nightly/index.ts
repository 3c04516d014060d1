/**
 * Runs a suite of commands for a night, and keeps the ledger of bugs.
 *
 * Entry point: `runNight`.
 *
 * Invariant: each result is stored at once, so an interrupted night can go on.
 *
 * - `commit-search` finds the commit that brought a bug, by running its test file on the history.
 * - `ledger` decides which findings are one bug, and when a bug is fixed.
 * - `subcommand` runs a whole command in a process of its own. It ends at its time limit, and its result comes as data and not as text.
 */

export { nightOnWorkers } from './adapters/night-on-workers.ts';
export { mergeNights, type NightlyOptions, runNight } from './adapters/run-night.ts';
export { searchCommit } from './commit-search/adapters/search-commit.ts';
export { todaysClients } from './commit-search/adapters/todays-clients.ts';
export { type CommitSearch, runsOfSearch, searchSentence, shortCommit } from './commit-search/commit-search.ts';
export { compareStored, storedComparisonText } from './compare-stored.ts';
export { folderBytes } from './kept-runs.ts';
export type { Bug } from './ledger/bug.ts';
export { type NightlyFailure, type NightRecord, type NightSummary, nightVerdicts, type Shard } from './night.ts';
export { nightScreen } from './night-screen.ts';
export { removePassedOfNights } from './old-nights.ts';
export { knownBugs, knownFindings } from './subcommand/known-today.ts';
export { recordFindings, recordSystem } from './subcommand/record-findings.ts';
export { retestCommands } from './subcommand/retest-commands.ts';
export { resultOfCommand, runCommand } from './subcommand/run-command.ts';
export type { Suite, SuiteTest } from './suite.ts';
