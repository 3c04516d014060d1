/** `signalfd`, and reading from its descriptor. */
import { type AnyArguments, spansOf } from '#simulator/tracer';
import { ERRNO, SI_TIMER, SYS } from '#simulator/tracer/constants';
import { siginfo_t, signalfd_siginfo, timespec } from '#simulator/tracer/structures';
import { SIGNAL } from '../linux.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import { clearEvents } from '../processes/event-files.ts';
import { noteSignalFile, type SignalFile, signalFiles } from '../processes/signal-files.ts';
import { readMask, showPendingSignals, signalState } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers } from './handlers.ts';
import { scratch } from './scratch.ts';
import { streamWait } from './stream-wait.ts';

const recordBytes = signalfd_siginfo.sizeof;

const sigsetBytes = 8;

export const signalFileCalls: Handlers = handlers({
  'signalfd signalfd4': (thread, { descriptor, maskAt, flags = 0 }) => {
    const mask = readMask(thread, maskAt) ?? 0n;
    if (descriptor === -1) signalFiles.create(thread, flags, () => ({ mask }));
    else {
      const copy = thread.copyOf(descriptor);
      const file = signalFiles.of(copy);
      if (file === undefined) return thread.answer(copy < 0 ? -ERRNO.EBADF : -ERRNO.EINVAL);
      file.mask = mask;
      clearEvents(copy);
      thread.answer(descriptor);
    }
    noteSignalFile(thread.process);
    showPendingSignals(thread.process);
  },
});

/** A read gives one signal. If more are pending, the descriptor becomes ready again. */
export function readSignal(thread: Thread, stream: Descriptor, file: SignalFile, args: AnyArguments): void {
  const [target] = spansOf(thread.memory, args);
  if (target === undefined || target.length < recordBytes) return thread.answer(-ERRNO.EINVAL);
  const take = (): void => {
    // The mask, and a timeout of 0.
    const bytes = Buffer.alloc(sigsetBytes + timespec.sizeof);
    bytes.writeBigUInt64LE(file.mask);
    const maskAt = scratch(thread, bytes);
    const changes = { maskAt, infoAt: target.address, timeoutAt: maskAt + sigsetBytes, size: sigsetBytes };
    if (thread.execute(changes, SYS.rt_sigtimedwait) > 0) {
      thread.memory.write(target.address, recordOf(thread.memory.read(target.address, recordBytes)));
      thread.answer(recordBytes);
    }
    clearEvents(stream.copy);
    showPendingSignals(thread.process);
  };
  if (!stream.blocks) return take();
  const isReady = (): boolean => {
    if ((signalState(thread).pending & file.mask) !== 0n) return true;
    clearEvents(stream.copy);
    return false;
  };
  thread.waitUntil({ ...streamWait(thread, stream, 'in', take), isReady });
}

/** Turns a `siginfo_t` into a `struct signalfd_siginfo`. The processor times of a child stay 0. */
function recordOf(info: Buffer): Buffer {
  const signal = siginfo_t.si_signo.get(info);
  const code = siginfo_t.si_code.get(info);
  return signalfd_siginfo.encode({
    ssi_signo: signal,
    ssi_errno: siginfo_t.si_errno.get(info),
    ssi_code: code,
    ...(code === SI_TIMER
      ? { ssi_tid: siginfo_t.si_timerid.get(info), ssi_overrun: siginfo_t.si_overrun.get(info) }
      : { ssi_pid: siginfo_t.si_pid.get(info), ssi_uid: siginfo_t.si_uid.get(info) }),
    ...(code > 0 && signal === SIGNAL.SIGCHLD && { ssi_status: siginfo_t.si_status.get(info) }),
    ...(code < 0 && { ssi_int: siginfo_t.si_int.get(info), ssi_ptr: siginfo_t.si_value.slice(info) }),
  });
}
