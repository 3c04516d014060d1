import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { oneLine } from '#foundation';
import type { Command } from './command.ts';
import { processes } from './processes.ts';

const secondsPerProcess = 6;
const jobEndMs = 20_000;

/**
 * Cancels a job as GitLab's Docker executor does. Each process gets SIGTERM, the newest first, and up to 6 s to end. After 20 s the rest
 * is killed. Returns what has delayed it: helpers that used up their time, and a command that was killed.
 */
export async function cancelJob(command: Command): Promise<readonly string[]> {
  const endMs = performance.now() + jobEndMs;
  const isOver = (): boolean => command.hasEnded || performance.now() >= endMs;
  const delays: string[] = [];
  command.isCancelled = true;
  for (const one of processes()) {
    if (isOver() || !command.signal('SIGTERM', [one])) continue;
    command.note(`that was ${one.command}`);
    let seconds = 0;
    for (; seconds < secondsPerProcess && existsSync(`/proc/${one.pid}`) && !isOver(); seconds += 1) await sleep(1000);
    // A command needs time for its report, and a server may be paused.
    const isHelper = !/^\S+ \S+\/ballotproof\.mjs |^\S+\/server /.test(one.command);
    if (isHelper && seconds === secondsPerProcess && existsSync(`/proc/${one.pid}`))
      delays.push(`${oneLine(one.command, 60)} ignored SIGTERM`);
  }
  await command.until(isOver);
  if (command.hasEnded) return delays;
  command.signal('SIGKILL', processes());
  return [...delays, 'the command was killed before its end'];
}
