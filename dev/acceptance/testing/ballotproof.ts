import { join } from 'node:path';
import { jsonOrNull } from '#foundation';
import { type ProgramResult, projectDirectory, type Shell } from './shell.ts';

const program = join(projectDirectory, 'bin', 'ballotproof.mjs');

/** Runs the command to its end. */
export function ballotproof(shell: Shell, arguments_: readonly string[]): Promise<ProgramResult> {
  return shell.run([process.execPath, program, ...arguments_]);
}

/** Parses the `--json` output of a command without validating it. @throws Error with its stderr if it printed no JSON */
export function expectJson<Printed>({ stdout, stderr, status }: ProgramResult): Printed {
  const printed = jsonOrNull(stdout) as Printed | null;
  if (printed === null) throw new Error(`exit status ${status} without results: ${stderr}`);
  return printed;
}
