import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';

/** The exit status and the output of the command. */
export type Ended = Readonly<{ status: number | null; stdout: string; stderr: string }>;

/** Runs a command to its end. */
export type Call = (...args: readonly string[]) => Promise<Ended>;

/** A running command. */
export type Started = Readonly<{ child: ChildProcess; ended: Promise<Ended> }>;

const bin = join(import.meta.dirname, '..', '..', 'bin', 'ballotproof.mjs');

/** Starts `ballotproof` in its own process, as a user does. */
export function startBallotproof(...args: readonly string[]): Started {
  const child = spawn(process.execPath, [bin, ...args], { stdio: ['ignore', 'pipe', 'pipe'] });
  let stdout = '';
  let stderr = '';
  child.stdout.on('data', (chunk) => {
    stdout += String(chunk);
  });
  child.stderr.on('data', (chunk) => {
    stderr += String(chunk);
  });
  const ended = new Promise<Ended>((resolve) => child.on('close', (status) => resolve({ status, stdout, stderr })));
  return { child, ended };
}

/** Runs a command to its end in its own process. */
export const spawnBallotproof: Call = (...args) => startBallotproof(...args).ended;

/** Interrupts a command once, as soon as all that it has written to stderr matches `progress`. */
export function interruptAt({ child }: Started, progress: RegExp): void {
  let stderr = '';
  child.stderr?.on('data', (chunk) => {
    stderr += String(chunk);
    if (!child.killed && progress.test(stderr)) child.kill('SIGINT');
  });
}
