/**
 * If a thread meets a breakpoint while SIGTRAP is blocked or ignored, the kernel unblocks the signal and resets its action. This file undoes
 * that, so the filter stops each `rt_sigaction` for SIGTRAP.
 */

import { blockedSignals, EVENT, Registers, type Report, resume, resumeUntilReturn, waitFor } from '#simulator/tracer';
import { REGISTER } from '#simulator/tracer/architecture';
import { SA_RESETHAND, SYS } from '#simulator/tracer/constants';
import { sigaction } from '#simulator/tracer/structures';
import { SIGNAL } from '../linux.ts';
import { signalBit, signalState } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import { isGoProgram } from './program-functions.ts';

/** `callAt`: the instruction with which the program has set it. */
export type TrapAction = Readonly<{ bytes: Buffer; callAt: number }>;

const [defaultAction, ignoringAction] = [0, 1];
const trap = signalBit(SIGNAL.SIGTRAP);
const faults = signalBit(SIGNAL.SIGILL) | signalBit(SIGNAL.SIGFPE);
const allSignals = 2n ** 64n - 1n;
/** A function may keep data in the 128 bytes below its stack. */
const belowStack = 256;

/** At the stop before `rt_sigaction`. */
export function noteTrapAction({ args, memory, process, registers, tid }: Thread): void {
  const { signal, actionAt = 0 } = args;
  // Go blocks the signal only in its runtime, which gets no breakpoints.
  if (signal !== SIGNAL.SIGTRAP || actionAt === 0 || isGoProgram(`/proc/${tid}/exe`)) return;
  const bytes = memory.read(actionAt, sigaction.sizeof);
  const lasts =
    sigaction.sa_handler.get(bytes) !== defaultAction && (sigaction.sa_flags.get(bytes) & SA_RESETHAND) === 0;
  process.trapAction = lasts ? { bytes, callAt: registers.callAt } : null;
}

/** After a hit, when the registers are as the program needs them. */
export function restoreTrapAction(thread: Thread): void {
  const { tid, process } = thread;
  const action = process.trapAction;
  const state = action === null ? null : signalState(thread);
  if (state !== null && (state.caught & trap) !== 0n) return;
  const blocked = blockedSignals(tid);
  const hadHandler = action !== null && sigaction.sa_handler.get(action.bytes) !== ignoringAction;
  // Only a lost handler proves that the signal was blocked. Otherwise the signals of other faults tell.
  const wasBlocked = hadHandler || (blocked & faults) === faults;
  if (action !== null) setAction(thread, action);
  if (action !== null || wasBlocked) blockedSignals(tid, wasBlocked ? blocked | trap : blocked);
}

/** Leaves all signals blocked. A single step would reset the action again, so the call runs as any other. */
function setAction({ tid, memory, registers }: Thread, { bytes, callAt }: TrapAction): void {
  const actionAt = registers.word(REGISTER.stack) - belowStack;
  const before = memory.read(actionAt, bytes.length);
  const call = new Registers(tid).load();
  memory.write(actionAt, bytes);
  call.setArguments([SIGNAL.SIGTRAP, actionAt, 0, sigaction.sa_mask.size]);
  call.issue(SYS.rt_sigaction, callAt);
  blockedSignals(tid, allSignals);
  // The watchdog may have asked for a stop, too.
  do resume(tid);
  while (isInterrupt(waitFor(tid)));
  resumeUntilReturn(tid);
  waitFor(tid);
  memory.write(actionAt, before);
  registers.store();
}

function isInterrupt(report: Report | undefined): boolean {
  return report?.kind === 'stopped' && report.event === EVENT.STOP;
}
