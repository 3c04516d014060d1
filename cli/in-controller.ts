import type { NoRoute } from '#foundation';
import {
  askConsent,
  CannotSimulate,
  type Engine,
  engineOrThrow,
  removeAllLeftOvers,
  runInController,
} from '#harness/cluster';
import { type CommandMessage, sendResult } from '#harness/run';
import { storeDefault } from './help-texts.ts';
import { Interrupts } from './interrupts.ts';
import { say } from './print.ts';

/** Starts a command line again in a container that has what this machine lacks. Returns its exit status. @throws UsageError without consent */
export async function moveIntoContainer(reason: NoRoute, args: readonly string[]): Promise<number> {
  const simulates = reason instanceof CannotSimulate;
  if (simulates) await askConsent(reason, say);
  say(
    simulates
      ? `the simulator cannot run on this machine, so the command starts again in a privileged container`
      : `${reason.fact}, so the command starts again in a container`,
  );
  return inController(await engineOrThrow(), args, simulates);
}

/** Runs a command line in a container of the engine, with its output, interrupts and results passed through. Returns its exit status. */
export async function inController(engine: Engine, args: readonly string[], simulates = false): Promise<number> {
  using interrupts = new Interrupts(() => undefined); // the command says that it stops
  const sent: Promise<void>[] = [];
  try {
    return await runInController(engine, {
      args,
      simulates,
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
