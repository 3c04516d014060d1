/** `signalfd`, and reading from its descriptor. */
import { type AnyArguments, spansOf } from '#simulator/tracer';
import { CALL, ERROR, SIGNAL } from '../linux.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import { clearEvents } from '../processes/event-files.ts';
import { noteSignalFile, type SignalFile, signalFiles } from '../processes/signal-files.ts';
import { readMask, showPendingSignals, signalState } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers } from './handlers.ts';
import { scratch } from './scratch.ts';
import { streamWait } from './stream-wait.ts';

const recordBytes = 128;
const SI_TIMER = -2;

export const signalFileCalls: Handlers = handlers({
  'signalfd signalfd4': (thread, { descriptor, maskAt, flags = 0 }) => {
    const mask = readMask(thread, maskAt) ?? 0n;
    if (descriptor === -1) signalFiles.create(thread, flags, () => ({ mask }));
    else {
      const copy = thread.copyOf(descriptor);
      const file = signalFiles.of(copy);
      if (file === undefined) return thread.answer(copy < 0 ? -ERROR.EBADF : -ERROR.EINVAL);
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
  if (target === undefined || target.length < recordBytes) return thread.answer(-ERROR.EINVAL);
  const take = (): void => {
    const bytes = Buffer.alloc(24);
    bytes.writeBigUInt64LE(file.mask);
    const maskAt = scratch(thread, bytes);
    const changes = { maskAt, infoAt: target.address, timeoutAt: maskAt + 8, size: 8 };
    if (thread.execute(changes, CALL.rt_sigtimedwait) > 0) {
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
  const record = Buffer.alloc(recordBytes);
  const move = (from: number, to: number, size = 4): number => info.copy(record, to, from, from + size);
  const code = info.readInt32LE(8);
  move(0, 0, 12);
  move(16, code === SI_TIMER ? 24 : 12);
  move(20, code === SI_TIMER ? 32 : 16);
  if (code > 0 && info.readInt32LE(0) === SIGNAL.SIGCHLD) move(24, 40);
  if (code < 0) {
    move(24, 44);
    move(24, 48, 8);
  }
  return record;
}
