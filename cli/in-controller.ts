import { type Engine, runInController } from '#harness/environments';
import { removeAllLeftOvers } from '#harness/runner';
import { type CommandMessage, sendResult } from '#harness/subcommand';
import { storeDefault } from './help-texts.ts';
import { Interrupts } from './interrupts.ts';
import { say } from './print.ts';

/** Runs a command line in a container of the engine, with its output, interrupts and results passed through. Returns its exit status. */
export async function inController(engine: Engine, args: readonly string[]): Promise<number> {
  using interrupts = new Interrupts(() => undefined); // the command says that it stops
  const sent: Promise<void>[] = [];
  try {
    return await runInController(engine, {
      args,
      interrupts: [interrupts.stop, interrupts.abandon],
      announce: say,
      write: (stream, text) => void process[stream].write(text),
      send: (result) => void sent.push(sendResult(result as CommandMessage)),
    });
  } finally {
    await Promise.all(sent);
    // If the command was killed, its watchdog has ended with the container.
    await removeAllLeftOvers({ store: storeDefault, say });
  }
}
