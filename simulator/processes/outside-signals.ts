/** Notices the signals with which a person, a CI or the kernel ends a simulated process. They are no part of the run. */
import { fileTextOrNull, orElse } from '#foundation';
import { isStopped } from '#simulator/tracer';
import { SIGNAL } from '../linux.ts';
import type { Process } from './process.ts';
import { signalBit } from './signal-state.ts';
import type { Thread } from './thread.ts';

const endingSignals = ['SIGKILL', 'SIGTERM', 'SIGINT', 'SIGHUP'] as const;

/** Takes a signal that was sent from outside of the simulation. */
export function noteOutsideSignal({ world, process }: Thread, signal: number): void {
  if (process.sentSignals.has(signal)) return;
  world.outsideSignal ??= endingSignals.find((name) => SIGNAL[name] === signal) ?? null;
}

/** Call it for a process that the supervisor has not killed. One that waits can die unnoticed. */
export function noteOutsideKill({ threads: [first], parent, host }: Process): void {
  if (host.root.isContainer && host.main?.hasEnded === true) return; // the kernel has killed all others
  // A process may have asked for SIGKILL at the end of its parent.
  if (first === undefined || parent?.hasEnded === true || isStopped(first.tid)) return;
  const status = orElse(() => fileTextOrNull(`/proc/${first.tid}/status`), null);
  const pending = /^ShdPnd:\s+(\w+)/m.exec(status ?? '')?.[1];
  if (pending === undefined || (BigInt(`0x${pending}`) & signalBit(SIGNAL.SIGKILL)) !== 0n)
    host.world.outsideSignal ??= 'SIGKILL';
}
