import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { BenchUsageError } from './options.ts';

/** One run of a checker as a whole command. CPU time and memory include its child processes. */
export type CommandRun = Readonly<{ verdict: Answer; wallMs: number; cpuMs: number; peakBytes: number }>;
export type Answer = 'valid' | 'invalid' | 'unknown';

/** Node does not tell what a child process has used. */
const gnuTime = '/usr/bin/time';
const outputLengthMax = 1_000;

/**
 * Runs a shell command with the path of a history as its last argument. After `limitSeconds` it is killed, and its verdict is `unknown`.
 * @throws BenchUsageError if GNU time is missing, or the command prints no verdict
 */
export async function runChecker(command: string, history: string, limitSeconds: number): Promise<CommandRun> {
  if (!existsSync(gnuTime))
    throw new BenchUsageError(`--peer needs GNU time as ${gnuTime} (Debian: apt-get install time).`);
  const usageFile = `${history}.usage`;
  const startMs = performance.now();
  const child = spawn(gnuTime, ['-f', '%U %S %M', '-o', usageFile, 'sh', '-c', `${command} "$1"`, 'sh', history], {
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true,
  });
  let output = '';
  child.stdout.on('data', (text) => {
    if (output.length < outputLengthMax) output += String(text);
  });
  const kill = (): void => killGroup(child.pid);
  const timer = setTimeout(kill, 1_000 * limitSeconds);
  process.on('exit', kill);
  try {
    const [status] = await once(child, 'close');
    const wallMs = performance.now() - startMs;
    if (status === null) return { verdict: 'unknown', wallMs, cpuMs: Number.NaN, peakBytes: Number.NaN };
    const verdict = answerIn(output);
    if (verdict === null) {
      throw new BenchUsageError(
        `${JSON.stringify(command)} ended with status ${status}, and its output must begin with valid, invalid or unknown, not ${JSON.stringify(output.slice(0, 60))}.`,
      );
    }
    return { verdict, wallMs, ...usageIn(readFileSync(usageFile, 'utf8')) };
  } finally {
    clearTimeout(timer);
    process.off('exit', kill);
    kill();
  }
}

/** The first word of the output, in any case. The exit status is no verdict, because a crash has one too. */
export function answerIn(output: string): Answer | null {
  const word = /^\s*([a-z]+)/i.exec(output)?.[1]?.toLowerCase();
  return word === 'valid' || word === 'invalid' || word === 'unknown' ? word : null;
}

/** GNU time writes a line about the exit status first, unless that is 0. */
export function usageIn(text: string): Pick<CommandRun, 'cpuMs' | 'peakBytes'> {
  const [, user, system, kilobytes] = /^([\d.]+) ([\d.]+) (\d+)$/m.exec(text) ?? [];
  return { cpuMs: 1_000 * (Number(user) + Number(system)), peakBytes: 1_024 * Number(kilobytes) };
}

function killGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // it has ended
  }
}
