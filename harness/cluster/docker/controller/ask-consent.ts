import { createInterface } from 'node:readline/promises';
import { errorLine, UsageError } from '#foundation';
import type { CannotSimulate } from './cannot-simulate.ts';
import { consent, consentFile, consentVariable, rememberConsent } from './consent.ts';

export type Terminal = Readonly<{
  input: NodeJS.ReadableStream & { isTTY?: boolean };
  output: NodeJS.WritableStream & { isTTY?: boolean };
}>;

const answerTimeoutMs = 300_000;

/** Returns only if the user permits a privileged container. It asks on a terminal, and remembers the answer. @throws UsageError */
export async function askConsent(
  { lack }: CannotSimulate,
  say: (line: string) => void,
  terminal: Terminal = { input: process.stdin, output: process.stderr },
): Promise<void> {
  const known = consent();
  const mayAsk = known === null && terminal.input.isTTY === true && terminal.output.isTTY === true;
  const answer = mayAsk ? await answerOn(terminal, lack) : known;
  if (mayAsk && answer !== null) {
    try {
      rememberConsent(answer);
    } catch (error) {
      say(`the choice could not be saved: ${errorLine(error)}`);
    }
  }
  if (answer === true) return;
  const source = process.env[consentVariable] ? consentVariable : consentFile();
  const refusal = answer === false ? ` (${source} says no)` : '';
  throw new UsageError(
    `environment "sim" cannot be used here: ${lack}. See "ballotproof doctor", or simulate in a privileged Docker container: add --privileged${refusal}.`,
  );
}

/** Null: the user gave no answer, or pressed Ctrl-C. */
async function answerOn({ input, output }: Terminal, lack: string): Promise<boolean | null> {
  output.write(
    `The simulator cannot run on this machine: ${lack}.\n` +
      `It can run in a privileged Docker container, which has the rights of root on the machine of the engine.\n` +
      `Your choice is saved in ${consentFile()}.\n`,
  );
  const lines = createInterface({ input, output, signal: AbortSignal.timeout(answerTimeoutMs) });
  let isOpen = true;
  lines.once('close', () => void (isOpen = false));
  lines.setPrompt('Use such a container, now and later? [y/n] ');
  try {
    lines.prompt();
    for await (const line of lines) {
      if (/^(?:y|yes|n|no)$/i.test(line.trim())) return /^y/i.test(line.trim());
      if (isOpen) lines.prompt();
    }
    output.write('\n');
    return null;
  } finally {
    lines.close();
  }
}
