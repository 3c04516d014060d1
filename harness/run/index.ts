/**
 * Performs a whole run: starts the cluster, runs the phases, has the files judged and the report written.
 *
 * Entry point: `planTests`, then `runAndReport`. `testCluster` puts the files of `phases` in order.
 *
 * Invariant: the cluster is always removed, and the files are always kept.
 *
 * - `clients` sends and records operations. One whose outcome is in doubt is recorded as `info`.
 * - `watchers` looks at the nodes, the history and the machine meanwhile.
 * - `subcommand` runs a whole command in a process of its own. It ends at its time limit, and its result comes as data and not as text.
 */

export { type ClientNumbers, clientOfProcess } from './clients/client-of-process.ts';
export { Clients } from './clients/clients.ts';
export { triesEachKind } from './clients/final-writes.ts';
export { interpret } from './clients/interpret.ts';
export { readsBack } from './clients/read-back.ts';
export { localReadWorkload } from './clients/read-locally.ts';
export { FileRecorder } from './clients/recorder.ts';
export { SteadyLoad } from './clients/steady-load.ts';
export { together } from './clients/together.ts';
export { WarmUp } from './clients/warm-up.ts';
export { controlSimulation } from './control-simulation.ts';
export { startCluster } from './phases/start-cluster.ts';
export { planTests, prepareTests, type TestRequest } from './plan-tests.ts';
export { type ReportedRun, runAndReport } from './run-and-report.ts';
export type { RunExecution } from './run-execution.ts';
export { commitOf, sourceCommit } from './source-commit.ts';
export {
  type AnswerMessage,
  askOwner,
  isWorker,
  type Question,
  type QuestionMessage,
  workerVariable,
} from './subcommand/ask-owner.ts';
export {
  type CommandMessage,
  type CommandResult,
  isCancelled,
  sendError,
  sendResult,
  sendsResults,
  sendVersion,
  verdictOfResult,
} from './subcommand/command-result.ts';
export { commandWords } from './subcommand/command-words.ts';
export { endingMarks } from './subcommand/ending-marks.ts';
export { memoryFolder, memoryStart } from './subcommand/memory-start.ts';
export { journalLine, outcomeSoFar, recordFindings } from './subcommand/record-findings.ts';
export { retestCommands } from './subcommand/retest-commands.ts';
export { type CommandOutcome, type CommandRequest, resultOfCommand, runCommand } from './subcommand/run-command.ts';
export type { JobProgress, TestRunner } from './test-runner.ts';
