export type { NightlyOptions } from './adapters/run-night.ts';
export { mergeNights, runNight } from './adapters/run-night.ts';
export { isWorker } from './commands/adapters/ask-owner.ts';
export {
  type CommandMessage,
  type CommandResult,
  sendResult,
  sendVersion,
  verdictOfResult,
} from './commands/adapters/command-result.ts';
export { resultOfCommand, runCommand } from './commands/adapters/run-command.ts';
export { commandWords } from './commands/command-words.ts';
export { compareStored, storedComparisonText } from './compare-stored.ts';
export type { NightSummary } from './night.ts';
export { nightVerdicts } from './night.ts';
export { summaryForLog } from './night-reports.ts';
export type { Suite, SuiteTest } from './suite.ts';
