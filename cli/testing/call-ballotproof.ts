import { channel } from 'node:diagnostics_channel';
import { main } from '../main.ts';
import type { Ended } from './start-ballotproof.ts';

/**
 * Runs a command line in this process and returns what it printed. It gives the same result as `startBallotproof`, and saves about a
 * second of CPU time, because its code is loaded and its supervisor is warm. Commands need a process of their own if they get signals, run
 * side by side, or load a module that has changed. Long simulations of the built-in node run faster there, from bundles.
 */
export async function callBallotproof(...args: readonly string[]): Promise<Ended> {
  using stdout = captured(process.stdout);
  using stderr = captured(process.stderr);
  const status = await main(args, { hasNext: true });
  const ended = { status, stdout: stdout.text(), stderr: stderr.text() };
  // The evidence of a failed test has this command too.
  channel('test-command').publish({ ...ended, line: `ballotproof ${args.join(' ')}`, status: `status ${status}` });
  return ended;
}

function captured(output: Pick<NodeJS.WriteStream, 'write'>): Disposable & Readonly<{ text: () => string }> {
  const { write } = output;
  let text = '';
  output.write = (chunk: unknown, ...rest: readonly unknown[]): boolean => {
    text += String(chunk);
    const done = rest.at(-1);
    if (typeof done === 'function') done();
    return true;
  };
  return {
    text: () => text,
    [Symbol.dispose]: () => {
      output.write = write;
    },
  };
}
