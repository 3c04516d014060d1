import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { exitStatus, OperatingError } from '#foundation';
import { type ClusterAccess, runInCluster } from '#harness/cluster';
import { hasResults, indexReceivedRun, storedResults } from '#harness/report';
import { type CommandMessage, sendResult } from '#harness/run';
import { runFiles } from '#harness/stored';
import type { System } from '#interfaces';
import { imagesOfFindings } from './findings.ts';
import { Interrupts } from './interrupts.ts';
import { say } from './print.ts';

/** Runs a command line in a pod, with its output, interrupts and results passed through. Returns its exit status. */
export async function inCluster(
  args: readonly string[],
  parts: Readonly<{ place: ClusterAccess; system: System; store: string; command: Command }>,
): Promise<number> {
  using interrupts = new Interrupts(() => undefined); // the command says that it stops
  const failures: string[] = [];
  try {
    return await runInCluster({
      ...parts,
      otherImages: parts.command.name() === 'findings' ? await imagesOfFindings(parts.command.args[0] ?? '') : [],
      args,
      stop: interrupts.stop,
      abandon: interrupts.abandon,
      say,
      write: (stream, text) => void process[stream].write(text),
      addToIndex: indexReceivedRun,
      onFailure: (directory) => void failures.push(directory),
      send: (result) => sendResult(result as CommandMessage),
    });
  } catch (error) {
    if (!(error instanceof OperatingError && ['POD_LOST', 'POD_REFUSED'].includes(error.code))) throw error;
    const sentence = `the controller did not finish: ${error.message}`;
    // For other commands, such as `shrink`, a failing run is no verdict.
    const failure = ['run', 'hunt', 'replay'].includes(parts.command.name()) ? failures.find(existsSync) : undefined;
    if (failure !== undefined) {
      say(`${sentence}\nINVALID: a run had failed before that: ${failure}`);
      await sendResult(
        hasResults(runFiles(failure))
          ? { kind: 'run', results: { ...storedResults(runFiles(failure)), directory: failure } }
          : { kind: 'empty-hunt', verdict: 'invalid', sentence },
      );
      return exitStatus.invalid;
    }
    say(`UNKNOWN: ${sentence}`);
    await sendResult({ kind: 'empty-hunt', verdict: 'unknown', sentence });
    return exitStatus.unknown;
  }
}
