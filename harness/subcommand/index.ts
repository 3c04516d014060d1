/**
 * Runs a command of Ballotproof in a process of its own, for nights, certificates and workers.
 *
 * Entry point: `runCommand`.
 *
 * Invariant: the command ends at its time limit, and its result comes as data and not as text.
 */

export { isWorker } from './ask-owner.ts';
export {
  type CommandMessage,
  type CommandResult,
  isCancelled,
  sendError,
  sendResult,
  sendsResults,
  sendVersion,
  verdictOfResult,
} from './command-result.ts';
export { commandWords } from './command-words.ts';
export { endingMarks } from './ending-marks.ts';
export { memoryFolder, memoryStart } from './memory-start.ts';
export { recordFindings } from './record-findings.ts';
export { retestCommands } from './retest-commands.ts';
export { resultOfCommand, runCommand } from './run-command.ts';
