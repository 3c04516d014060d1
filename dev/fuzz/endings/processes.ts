import { readdirSync, readFileSync } from 'node:fs';
import { orElse } from '#foundation';

/** A process, with its command line. That is empty while the process ends, and for a moment during an exec. */
export type Process = Readonly<{ pid: number; command: string }>;

/** All processes that a case has started, the newest first. Its pid namespace has no others, except this one and its shell. */
export function processes(): readonly Process[] {
  return readdirSync('/proc')
    .map(Number)
    .filter((pid) => pid > 1 && pid !== process.pid)
    .toSorted((one, other) => other - one)
    .map((pid) => ({
      pid,
      command: orElse(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'), '').replaceAll('\0', ' '),
    }));
}

/** The supervisors of simulations. */
export function workers(): readonly Process[] {
  return processes().filter(
    ({ command }) => command.startsWith(process.execPath) && command.includes('simulator/main.js'),
  );
}

/** The tiny stores, real or simulated. */
export function servers(): readonly Process[] {
  return processes().filter(({ command }) => /^\S+\/server /.test(command));
}

/** The commands that a night has started. */
export function subcommands(): readonly Process[] {
  return processes().filter(({ command }) => /ballotproof\.mjs (run|hunt|shrink) /.test(command));
}

/** The CPU time of the case so far. The shell inherits that of orphans. */
export function cpuSeconds(): number {
  const ticks = [1, process.pid].flatMap((pid) =>
    readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /, '')
      .split(' ')
      .slice(11, 15),
  );
  return ticks.reduce((sum, count) => sum + Number(count), 0) / 100;
}
