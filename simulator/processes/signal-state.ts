import { readFileSync } from 'node:fs';
import { SIGNAL } from '../linux.ts';
import { crashSignals } from './crashes.ts';
import type { Process } from './process.ts';
import { updateSignalFiles } from './signal-files.ts';
import type { Thread } from './thread.ts';

/** Sets of signals, as in a `sigset_t`. `ignored` includes those whose default action is nothing. */
type SignalState = Readonly<{ pending: bigint; blocked: bigint; ignored: bigint; caught: bigint }>;

const harmless = signalBits([SIGNAL.SIGCHLD, SIGNAL.SIGCONT, SIGNAL.SIGURG, SIGNAL.SIGWINCH]);
/** Linux takes no default action for the process 1 of a container, unless that has crashed. */
const harmlessToFirst = ~signalBits([SIGNAL.SIGKILL, SIGNAL.SIGSTOP, ...crashSignals.map((name) => SIGNAL[name])]);

function signalBits(signals: readonly number[]): bigint {
  return signals.reduce((all, signal) => all | signalBit(signal), 0n);
}

export function signalBit(signal: number): bigint {
  return 1n << BigInt(signal - 1);
}

export function signalState({ tid, process }: Thread): SignalState {
  const status = readFileSync(`/proc/${tid}/status`, 'latin1');
  const field = (name: string): bigint => {
    const at = status.indexOf(`\n${name}:\t`) + name.length + 3;
    return BigInt(`0x${status.slice(at, at + 16)}`);
  };
  return {
    pending: field('SigPnd') | field('ShdPnd'),
    blocked: field('SigBlk'),
    ignored: field('SigIgn') | ((isFirst(process) ? harmlessToFirst : harmless) & ~field('SigCgt')),
    caught: field('SigCgt'),
  };
}

/** Whether the supervisor has to drop a signal that the thread is about to take, as Linux does for a process 1. */
export function isDropped(thread: Thread, signal: number): boolean {
  const bit = signalBit(signal) & harmlessToFirst & ~harmless;
  return bit !== 0n && isFirst(thread.process) && (signalState(thread).caught & bit) === 0n;
}

/** Whether the signal that the thread is about to take has to end a process 1. The kernel never ends a traced one, not even after a crash. */
export function endsFirstProcess(thread: Thread): boolean {
  if (thread.signal === 0 || thread.process.innerId !== 1) return false;
  const { ignored, caught } = signalState(thread);
  return ((ignored | caught) & signalBit(thread.signal)) === 0n;
}

/** The last stop of a run does not wait for a process that has no handler. */
function isFirst(process: Process): boolean {
  const { main, root, isEnding } = process.host;
  return process === main && root.hasFirstProcess === true && !isEnding;
}

/** Whether a pending signal would interrupt the thread. `mask` replaces the signals that it blocks. */
export function canTakeSignal(thread: Thread, mask: bigint | null): boolean {
  const { pending, blocked, ignored } = signalState(thread);
  thread.isSignalled = (pending & ((~(mask ?? blocked) & ~ignored) | (thread.wait?.awaited ?? 0n))) !== 0n;
  return thread.isSignalled;
}

/**
 * Call it after a signal was queued. The first thread that can take it runs next, as the kernel would prefer it too. The others look
 * afterwards, because the first may be in a wait that no signal ends, or take only another signal.
 */
export function noticeSignal(process: Process, only?: Thread): void {
  const threads = only === undefined ? [...process.threads] : [only];
  const takers = threads.filter((thread) => canTakeSignal(thread, thread.wait?.mask ?? null));
  for (const thread of takers) thread.wake();
  if (takers[0] !== undefined) process.host.world.turns.prefer(takers[0]);
  showPendingSignals(process);
}

/** Shows the blocked signals that are pending in the signalfds of the process. */
export function showPendingSignals(process: Process): void {
  updateSignalFiles(process, () =>
    Array.from(process.threads, signalState).reduce((all, { pending, blocked }) => all | (pending & blocked), 0n),
  );
}

/** The `sigset_t` at `address`; null for a null pointer. */
export function readMask({ memory }: Thread, address: number): bigint | null {
  return address === 0 ? null : memory.peek(address, 8).view.getBigUint64(0, true);
}
