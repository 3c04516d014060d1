/** Sending and waiting for signals. A signal never leaves its host. */
import { fileTextOrNull } from '#foundation';
import type { Arguments } from '#simulator/tracer';
import { ERRNO } from '#simulator/tracer/constants';
import { readDuration } from '../clock/time-values.ts';
import { SIGNAL } from '../linux.ts';
import { groupOf, isZombie } from '../machine/process-files.ts';
import { signalProcess } from '../processes/lifecycle.ts';
import type { Process } from '../processes/process.ts';
import { noticeSignal, readMask, showPendingSignals, signalState } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers, runInKernel } from './handlers.ts';

/** Whichever thread gets them, they act on the whole process. */
const forProcess: readonly number[] = [SIGNAL.SIGKILL, SIGNAL.SIGSTOP, SIGNAL.SIGCONT];

export const signalCalls: Handlers = handlers({
  'kill rt_sigqueueinfo': (thread, { pid, signal }) => send(thread, pid, signal),
  pidfd_open: (thread, { pid }) => {
    if (pid > 0 && targetsOf(thread, pid).length === 0 && !isZombie(thread.host, pid)) thread.answer(-ERRNO.ESRCH);
  },
  pidfd_send_signal: (thread, { descriptor, signal }) => {
    const pid = /^Pid:\s+(\S+)/m.exec(
      fileTextOrNull(`${thread.host.procFolder}/${thread.innerId}/fdinfo/${descriptor}`) ?? '',
    )?.[1];
    if (Number(pid) > 0) send(thread, Number(pid), signal);
    else thread.answer(pid === undefined ? -ERRNO.EBADF : -ERRNO.ESRCH);
  },
  'tkill tgkill rt_tgsigqueueinfo': signalThread,
  // With a pending signal, the kernel's own call returns at once.
  pause: (thread) => thread.waitUntil({ onSignal: runInKernel }),
  rt_sigsuspend: (thread, { maskAt }) => thread.waitUntil({ mask: readMask(thread, maskAt), onSignal: runInKernel }),
  rt_sigtimedwait: (thread, { maskAt, timeoutAt }) => {
    const awaited = readMask(thread, maskAt) ?? 0n;
    thread.waitUntil({
      isReady: () => (signalState(thread).pending & awaited) !== 0n,
      deadline: timeoutAt === 0 ? null : thread.host.clock.after(readDuration(thread, timeoutAt)),
      onTimeout: () => thread.answer(-ERRNO.EAGAIN),
      mask: signalState(thread).blocked & ~awaited,
      awaited,
      onSignal: () => thread.answer(-ERRNO.EINTR),
      onPause: () => thread.answer(-ERRNO.EINTR),
    });
  },
});

function send(thread: Thread, pid: number, signal: number): void {
  const targets = targetsOf(thread, pid);
  const isForInit = pid === 1 && thread.host.pidNamespace?.hasInit === true;
  const [only] = pid > 0 && !isForInit ? targets : [];
  if (signal === 0 && only !== undefined && isOfOtherUser(only, thread.process)) return thread.answer(-ERRNO.EPERM);
  for (const target of targets) thread.host.crashes.noteSignal(thread.process, target, signal);
  // The kernel runs the call, so that the signal names its sender.
  if (only !== undefined && signal !== 0 && !forProcess.includes(signal))
    return void (thread.execute() === 0 && noticeSignal(only));
  thread.answer(targets.length === 0 && !isZombie(thread.host, pid) ? -ERRNO.ESRCH : 0);
  if (signal === 0 || isShielded(pid, signal)) return;
  for (const process of targets) if (!isShielded(process.innerId, signal)) signalProcess(process, signal);
}

function targetsOf({ host, process: sender }: Thread, pid: number): readonly Process[] {
  const all = [...host.processes.values()];
  if (pid === 0 || pid < -1) return all.filter((process) => groupOf(process) === (-pid || groupOf(sender)));
  if (host.pidNamespace === null)
    return all.filter((process) => (pid > 0 ? process.pid === pid : process !== sender && process.parent !== null));
  if (pid === -1) return all.filter((process) => process !== sender && process.innerId !== 1);
  // The id of any thread stands for its process. So an old pid file may seem to name a living process.
  const named = pid === 1 ? host.main : host.threadWithId(pid)?.process;
  return all.filter((process) => process === named);
}

/** PostgreSQL takes its pid file for stale if another user has that id now. Only containers use their ids again. */
function isOfOtherUser(target: Process, sender: Process): boolean {
  const [real, effective] = sender.user.user;
  const [owner, , saved] = target.user.user;
  return (
    target.host.pidNamespace !== null &&
    effective !== 0 &&
    ![owner, saved].some((id) => id === real || id === effective)
  );
}

/** No process of a container can kill or stop its process 1. */
function isShielded(id: number, signal: number): boolean {
  return id === 1 && (signal === SIGNAL.SIGKILL || signal === SIGNAL.SIGSTOP);
}

/** The kernel runs the call, because the C library checks who sent its own signals. */
function signalThread(thread: Thread, { tid, signal }: Arguments<'tkill'>): void {
  const target = thread.host.threadWithId(tid);
  if (target === undefined) return thread.answer(-ERRNO.ESRCH);
  thread.host.crashes.noteSignal(thread.process, target.process, signal);
  if (isShielded(target.process.innerId, signal)) return thread.answer(0);
  if (forProcess.includes(signal)) {
    thread.answer(0);
    return signalProcess(target.process, signal);
  }
  if (thread.execute() !== 0) return;
  if (target === thread) showPendingSignals(thread.process);
  else noticeSignal(target.process, target);
}
