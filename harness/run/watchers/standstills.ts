import { Worker } from 'node:worker_threads';

/** A shorter pause is within the usual time limit of an operation. */
const standstillMinMs = 5000;

/** The second field of `schedstat` is the time for which the thread has waited for a processor. */
const program = `const { parentPort } = require('node:worker_threads');
const { readFileSync } = require('node:fs');
const look = () => {
  let queuedMs = 0;
  try { queuedMs = readFileSync('/proc/thread-self/schedstat', 'utf8').split(' ')[1] / 1e6; } catch {}
  return { atMs: performance.now(), queuedMs, faults: process.resourceUsage().majorPageFault };
};
let last = look();
setInterval(() => {
  const now = look();
  const gap = { forMs: now.atMs - last.atMs, queuedMs: now.queuedMs - last.queuedMs, faults: now.faults - last.faults };
  if (gap.forMs > 1000) parentPort.postMessage(gap);
  last = now;
}, 250);`;

/** The time between two ticks of a timer. Meanwhile its thread waited `queuedMs` for a processor, and `faults` pages came from the disk. */
export type TimerGap = Readonly<{ forMs: number; queuedMs: number; faults: number }>;

/** Calls `onEnd` after each standstill of this process. It uses a thread of its own, because a client may block the main one. */
export function watchStandstills(onEnd: (forMs: number) => void): Disposable {
  const worker = new Worker(program, { eval: true, execArgv: [] });
  worker.on('message', (gap: TimerGap) => void (isStandstill(gap) && onEnd(gap.forMs)));
  worker.on('error', () => undefined).unref(); // without the thread, nothing is excused
  return { [Symbol.dispose]: () => void worker.terminate() };
}

/** A wait for a processor or for memory does not count, because a node may have used them up. */
export function isStandstill({ forMs, queuedMs, faults }: TimerGap): boolean {
  const faultMs = 10;
  return forMs - queuedMs - faults * faultMs >= standstillMinMs;
}
