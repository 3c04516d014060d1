import { main } from '../main.ts';
import type { Ended } from './start-ballotproof.ts';

/**
 * Runs a command line in this process and returns what it printed. It gives the same result as `startBallotproof`, without the process
 * startup time. Commands that react to signals need the latter, and long simulations run faster there, from bundles.
 */
export async function callBallotproof(...args: readonly string[]): Promise<Ended> {
  using stdout = captured(process.stdout);
  using stderr = captured(process.stderr);
  const status = await main(args);
  return { status, stdout: stdout.text(), stderr: stderr.text() };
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
