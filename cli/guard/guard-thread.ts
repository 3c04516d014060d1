/** The thread of `CommandGuard`. It runs beside the main thread, so it can end the command while that is stuck. */
import { writeSync } from 'node:fs';
import { workerData } from 'node:worker_threads';
import { fileTextOrNull, orElse } from '#foundation';
import { type GuardData, tickMs } from './guard-data.ts';
import { killDescendants } from './kill-descendants.ts';
import { reasonToKill } from './reason-to-kill.ts';
import { waitingSignals } from './waiting-signals.ts';

const { beats, signals, timeLimitMs, hasRealLimit, mark = '' } = workerData as GuardData;
// Ticks are counted in place of time, because a suspended command is not stuck.
let [elapsedMs, stuckMs, abortedMs, lastBeat] = [0, 0, 0, -1];

setInterval(() => {
  const beat = Atomics.load(beats, 0);
  stuckMs = beat === lastBeat ? stuckMs + tickMs : 0;
  if (stuckMs > 0 || Atomics.load(beats, 1) === 0) elapsedMs += tickMs;
  lastBeat = beat;
  const handled = Atomics.load(signals, 0);
  if (handled >= 2) abortedMs += tickMs;
  const count = handled + (stuckMs > 2 * tickMs ? orElse(waitingSignals, 0) : 0);
  const reason = reasonToKill({ elapsedMs, stuckMs, abortedMs, signals: count, timeLimitMs, hasRealLimit });
  if (reason === null || (count === 0 && waitsForReader())) return;
  orElse(killDescendants, undefined);
  const line = `the command was killed, because ${reason}. If it ran containers or disks, "npx ballotproof clean" removes them.\n`;
  if (!waitsForReader()) orElse(() => writeSync(2, mark + line), 0);
  process.kill(process.pid, 'SIGKILL');
}, tickMs);

/** Whether the main thread waits in a call on its standard output or error, as it does for a pager or a stopped terminal. */
function waitsForReader(): boolean {
  return /^\d+ 0x[12] /.test(orElse(() => fileTextOrNull(`/proc/${process.pid}/syscall`), null) ?? '');
}
