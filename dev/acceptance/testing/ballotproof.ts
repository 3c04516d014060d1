import { join } from 'node:path';
import type { RunResults } from '#cli';
import { jsonOrNull } from '#foundation';
import { type Program, type ProgramResult, projectDirectory, type Shell } from './shell.ts';

const program = join(projectDirectory, 'bin', 'ballotproof.mjs');

/** The result of the command. `results` is the output of `--json`; null: it printed no results. */
export type CommandResult = ProgramResult & Readonly<{ results: RunResults | null }>;

/** The running command. */
export type Controller = Omit<Program, 'ended'> & Readonly<{ ended: Promise<CommandResult> }>;

/** Starts the command. It is stopped at the end of the test if it is still running. */
export function startBallotproof(shell: Shell, arguments_: readonly string[]): Controller {
  const started = shell.start([process.execPath, program, ...arguments_]);
  const ended = started.ended.then((result) => ({ ...result, results: printedJson<RunResults>(result.stdout) }));
  return { ...started, ended };
}

/** Runs the command to its end. */
export function ballotproof(shell: Shell, arguments_: readonly string[]): Promise<CommandResult> {
  return startBallotproof(shell, arguments_).ended;
}

/** Runs `run register` in the test's store, with JSON output. */
export function runRegister(shell: Shell, options: string, environment = 'process'): Promise<CommandResult> {
  return ballotproof(shell, registerArguments(shell, options, environment));
}

/** The arguments of `runRegister`. */
export function registerArguments(shell: Shell, options: string, environment = 'process'): string[] {
  const store = ['--store', shell.storeDirectory, '--json'];
  return ['run', 'register', '--environment', environment, ...options.split(' '), ...store];
}

/** Parses the `--json` output of a command without validating it; null: it printed no JSON. */
export function printedJson<Printed>(stdout: string): Printed | null {
  return jsonOrNull(stdout) as Printed | null;
}

/** Parses the `--json` output of a command. @throws Error with its stderr if it printed no JSON */
export function expectJson<Printed>({ stdout, stderr, status }: ProgramResult): Printed {
  const printed = printedJson<Printed>(stdout);
  if (printed === null) throw new Error(`exit status ${status} without results: ${stderr}`);
  return printed;
}

/** The results of a run. @throws Error with the command's stderr if it printed none */
export function expectResults(result: CommandResult): RunResults {
  return expectJson<RunResults>(result);
}
