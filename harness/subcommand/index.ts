export { isWorker } from './ask-owner.ts';
export {
  type CommandMessage,
  type CommandResult,
  sendResult,
  sendVersion,
  verdictOfResult,
} from './command-result.ts';
export { commandWords } from './command-words.ts';
export { resultOfCommand, runCommand } from './run-command.ts';
