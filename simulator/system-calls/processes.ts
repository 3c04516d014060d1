/** Starting, ending and waiting for processes and threads. `processes/lifecycle.ts` handles the events that follow. */
import { pathAt, placeOf } from '#simulator/tracer';
import {
  AT_FDCWD,
  CLD_CONTINUED,
  CLD_STOPPED,
  CLONE_UNTRACED,
  P_PGID,
  SYS,
  WCONTINUED,
  WNOHANG,
  WNOWAIT,
  WSTOPPED,
} from '#simulator/tracer/constants';
import { rusage, siginfo_t } from '#simulator/tracer/structures';
import { page } from '../clock/clock-code.ts';
import { SIGNAL } from '../linux.ts';
import { groupOf } from '../machine/process-files.ts';
import { canTakeSignal } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers } from './handlers.ts';
import { giveTracedStop } from './own-tracing.ts';

/** For each change of a child: the option that asks for it, its status for `wait4`, and its code and signal for `waitid`. */
const changes = {
  stopped: { option: WSTOPPED, status: (SIGNAL.SIGSTOP << 8) | 0x7f, code: CLD_STOPPED, signal: SIGNAL.SIGSTOP },
  continued: { option: WCONTINUED, status: 0xffff, code: CLD_CONTINUED, signal: SIGNAL.SIGCONT },
} as const;

type Change = Readonly<Record<'pid' | 'status' | 'code' | 'signal', number>>;

/** Programs try each folder of PATH, so these calls count only when they succeed. */
export const execCalls: Handlers = handlers({
  execve: (thread, { nameAt }) => {
    thread.mayEndOthers = true;
    // It may be a script, which the new process does not show as its program.
    thread.host.noteInput(pathAt(thread.tid, AT_FDCWD, nameAt), thread.process);
  },
  execveat: (thread) => void (thread.mayEndOthers = true),
});

export const processCalls: Handlers = handlers({
  'fork vfork': ({ world, host }) => world.ids.prepare(host),
  clone: ({ world, host, registers }, { flags }) => {
    world.ids.prepare(host);
    if ((flags & CLONE_UNTRACED) === 0) return;
    registers.setWord(placeOf(SYS.clone, 'flags').offset, (flags & ~CLONE_UNTRACED) >>> 0);
    registers.store();
  },
  exit_group: (thread, { status }) => {
    thread.world.crashStacks.atExit(thread, status & 255);
    thread.world.inspector?.atExit(thread, status & 255);
    thread.mayEndOthers = true;
  },
  // The kernel would not report the end of the main thread before that of the others, so it ends last.
  exit: (thread) => {
    const { tid, process } = thread;
    if (thread.innerId === 1) thread.mayEndOthers = true;
    if (tid === process.pid) thread.waitUntil({ isReady: () => process.threads.size === 1 });
  },
  wait4: (thread, { pid: wanted, exitStatusAt, options, usageAt }) => {
    if (giveTracedStop(thread, wanted, exitStatusAt)) return;
    waitForChild(thread, options, () => {
      const change = takeChange(thread, wanted, options);
      if (change !== null) {
        if (exitStatusAt !== 0) thread.memory.writeInt(exitStatusAt, change.status);
        thread.answer(change.pid);
        return true;
      }
      const pid = thread.execute({ options: options | WNOHANG });
      if (pid > 0 && usageAt !== 0) thread.memory.write(usageAt, rusage.encode({}));
      return pid !== 0;
    });
  },
  waitid: (thread, { idType, id, infoAt, options }) => {
    const info = infoAt || thread.process.space.clockPage + page.path;
    waitForChild(thread, options, () => {
      const change = idType > P_PGID ? null : takeChange(thread, [-1, id, -id][idType] ?? -1, options);
      if (change !== null) {
        const found = siginfo_t.encode({
          si_signo: SIGNAL.SIGCHLD,
          si_code: change.code,
          si_pid: change.pid,
          si_status: change.signal,
        });
        thread.memory.write(info, found.subarray(0, siginfo_t.si_stime.offset + siginfo_t.si_stime.size));
        thread.answer(0);
        return true;
      }
      if (thread.execute({ infoAt: info, options: options | WNOHANG, usageAt: 0 }) < 0) return true;
      for (const time of [siginfo_t.si_utime, siginfo_t.si_stime]) thread.memory.set(time, info, 0);
      return thread.memory.get(siginfo_t.si_pid, info) !== 0;
    });
  },
});

/** The supervisor pauses processes itself, so the kernel cannot report that. `wanted` is as in `wait4`. */
function takeChange({ host, process }: Thread, wanted: number, options: number): Change | null {
  for (const child of host.processes.values()) {
    const { parent, innerId: pid, change } = child;
    if (parent !== process || change === null || (options & changes[change].option) === 0) continue;
    if (wanted > 0 ? wanted !== pid : wanted !== -1 && groupOf(child) !== (-wanted || groupOf(process))) continue;
    if ((options & WNOWAIT) === 0) child.change = null;
    return { pid, ...changes[change] };
  }
  return null;
}

/** `tryNow` runs the call without waiting, and returns whether it had a result. */
function waitForChild(thread: Thread, options: number, tryNow: () => boolean): void {
  const { waitingForChild } = thread.process;
  if (waitingForChild.has(thread) && (options & WNOHANG) === 0) {
    // This is the repeated call, so no child has ended since the try.
    return thread.waitUntil({
      isReady: () => !waitingForChild.has(thread),
      onReady: () => waitForChild(thread, options, tryNow),
      onSignal: () => waitingForChild.delete(thread),
    });
  }
  // The kernel's own call does not wait then. A repeated call would hide that the signal has interrupted it.
  if (thread.isSignalled && canTakeSignal(thread, null)) return;
  if (tryNow() || (options & WNOHANG) !== 0) return;
  waitingForChild.add(thread);
  thread.repeatCall();
}
