import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Op } from '#checker';
import { fileTextOrNull, waitUntil } from '#foundation';
import { type Controller, registerArguments, startBallotproof } from './ballotproof.ts';
import type { Shell } from './shell.ts';

const startTimeoutMs = 30_000;

/** An active run: its controller and its directory. */
export type RunningRun = Readonly<{ controller: Controller; directory: string }>;

/** Starts a run with a seed that is unique in this shell, and waits until it has written `opsMin` lines. */
export async function startRun(shell: Shell, options: string, seed: number, opsMin: number): Promise<RunningRun> {
  const controller = startBallotproof(shell, registerArguments(shell, `${options} --seed ${seed}`));
  let directory: string | null = null;
  const isUnderWay = await waitUntil(
    () => {
      directory = directoryOf(shell, seed);
      return directory !== null && linesOf(join(directory, 'history.jsonl')).length > opsMin;
    },
    { timeoutMs: startTimeoutMs, everyMs: 100, signal: shell.signal },
  );
  if (directory === null || !isUnderWay) throw new Error(`the run with seed ${seed} did not get under way`);
  return { controller, directory };
}

/** The complete lines of a file whose last line may be partial; empty if the file does not exist. */
export function linesOf(path: string): string[] {
  return (fileTextOrNull(path) ?? '').split('\n').slice(0, -1);
}

/** The history that the run's recorder has written so far. */
export function historyOf({ directory }: RunningRun): Op[] {
  return linesOf(join(directory, 'history.jsonl')).map((line) => JSON.parse(line) as Op);
}

/** The pids of all processes that were started with a path of the run on their command line. */
export function processesOf({ directory }: RunningRun): number[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name) && linesOfCommand(name).some((word) => word.startsWith(`${directory}/`)))
    .map(Number);
}

function linesOfCommand(pid: string): string[] {
  return fileTextOrNull(join('/proc', pid, 'cmdline'))?.split('\0') ?? []; // null: the process has exited
}

function directoryOf(shell: Shell, seed: number): string | null {
  const parent = join(shell.storeDirectory, 'register');
  try {
    const name = readdirSync(parent).find((one) => one.endsWith(`-${seed}`));
    return name === undefined ? null : join(parent, name);
  } catch {
    return null;
  }
}
