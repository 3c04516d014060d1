import { OperatingError } from '#foundation';
import { exitStatus } from '#harness/judge';
import { type ClusterPlace, runInCluster } from '#harness/kubernetes';
import { type CommandMessage, sendResult } from '#harness/nightly';
import type { System } from '#interfaces';
import { Interrupts } from './interrupts.ts';
import { say } from './print.ts';

/** Runs a command line in a pod, with its output, interrupts and results passed through. Returns its exit status. */
export async function inCluster(
  args: readonly string[],
  parts: Readonly<{ place: ClusterPlace; system: System; store: string }>,
): Promise<number> {
  using interrupts = new Interrupts(() => undefined); // the command says that it stops
  try {
    return await runInCluster({
      ...parts,
      args,
      stop: interrupts.stop,
      abandon: interrupts.abandon,
      say,
      write: (stream, text) => void process[stream].write(text),
      send: (result) => sendResult(result as CommandMessage),
    });
  } catch (error) {
    if (!(error instanceof OperatingError && error.code === 'POD_LOST')) throw error;
    const sentence = `the controller did not finish: ${error.message}`;
    say(`UNKNOWN: ${sentence}`);
    await sendResult({ kind: 'empty-hunt', verdict: 'unknown', sentence });
    return exitStatus.unknown;
  }
}
