/** The kernel's asynchronous I/O. Real completions would not repeat, so each request is an `AsyncCall`. */
import { type Arguments, lengthOf, NativeBuffer, type Span, spansOf, syscall } from '#simulator/tracer';
import { READ_AND_WRITE } from '../clock/host-clock.ts';
import { readDuration } from '../clock/time-values.ts';
import { CALL, ERROR } from '../linux.ts';
import { asyncRequestsMax } from '../machine/kernel-files.ts';
import { AsyncCall } from '../processes/async-call.ts';
import { Descriptor } from '../processes/descriptor.ts';
import { addEvent } from '../processes/event-files.ts';
import type { AddressSpace } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { answering, type Handlers, handlers } from './handlers.ts';

/** The offsets in a `struct iocb`. */
const block = {
  flags: 12,
  opcode: 16,
  descriptor: 20,
  buffer: 24,
  size: 32,
  offset: 40,
  notifies: 56,
  eventfd: 60,
} as const;
const blockBytes = 64;
const operations: Readonly<Record<number, Readonly<{ call: number; hasSpans?: true }>>> = {
  0: { call: CALL.preadv },
  1: { call: CALL.pwritev2 },
  2: { call: CALL.fsync },
  3: { call: CALL.fdatasync },
  7: { call: CALL.preadv, hasSpans: true },
  8: { call: CALL.pwritev2, hasSpans: true },
};
/** RWF_HIPRI and RWF_NOWAIT. No request here has to wait before it begins. */
const hints = 1 | 8;
const PRIVATE_AND_ANONYMOUS = 0x22;
const O_ACCMODE = 3;
const contextBytes = 4096;
/** Linux has room for more requests than a program asks for. */
const roomMin = 127;

/** `events` are in the form of `struct io_event`. */
type Context = { readonly room: number; running: number; readonly events: Buffer[]; readonly waiters: Set<Thread> };

/** By their addresses. */
const contexts = new WeakMap<AddressSpace, Map<number, Context>>();

export const asyncIoCalls: Handlers = handlers({
  // libaio looks for events at the address of a context. It makes the call if it finds only zeros.
  io_setup: (thread, { count, resultAt }) => {
    const { memory, process } = thread;
    if (count <= 0 || memory.readWord(resultAt) !== 0) return thread.answer(-ERROR.EINVAL);
    if (count > asyncRequestsMax) return thread.answer(-ERROR.EAGAIN);
    const mapping = { memoryAt: 0, size: contextBytes, protection: READ_AND_WRITE, flags: PRIVATE_AND_ANONYMOUS };
    const address = thread.execute({ ...mapping, descriptor: -1, offset: 0 }, CALL.mmap);
    if (address < 0) return;
    const context = { room: Math.max(roomMin, 2 * count), running: 0, events: [], waiters: new Set<Thread>() };
    contexts.set(process.space, (contexts.get(process.space) ?? new Map()).set(address, context));
    memory.writeWords(resultAt, address);
    thread.answer(0);
  },
  io_destroy: (thread, { contextAt }) => {
    const context = contextOf(thread, contextAt);
    if (context === undefined) return thread.answer(-ERROR.EINVAL);
    contexts.get(thread.process.space)?.delete(contextAt);
    for (const waiter of context.waiters) waiter.wake();
    context.waiters.add(thread);
    thread.waitUntil({
      isReady: () => context.running === 0,
      onReady: () => thread.execute({ memoryAt: contextAt, size: contextBytes }, CALL.munmap),
    });
  },
  io_submit: (thread, { contextAt, count, listAt }) => {
    const context = contextOf(thread, contextAt);
    if (context === undefined || count < 0) return thread.answer(-ERROR.EINVAL);
    for (let done = 0; done < count; done += 1) {
      const error = submit(thread, context, thread.memory.readWord(listAt + 8 * done));
      if (error !== 0) return thread.answer(done || -error);
    }
    thread.answer(count);
  },
  io_getevents: takeEvents,
  io_cancel: answering(-ERROR.EINVAL), // Linux cancels no request for a file
});

function contextOf({ process }: Thread, address: number): Context | undefined {
  return contexts.get(process.space)?.get(address);
}

/** Returns an error number, or 0. */
function submit(thread: Thread, context: Context, address: number): number {
  const { process, memory, host } = thread;
  const request = new NativeBuffer(blockBytes);
  request.bytes.set(memory.read(address, blockBytes));
  const int = (at: number): number => request.view.getInt32(at, true);
  const [opcode, offset] = [request.view.getUint16(block.opcode, true), request.word(block.offset)];
  const { call, hasSpans } = operations[opcode] ?? {};
  const file = thread.inspect(int(block.descriptor));
  if (file === null) return ERROR.EBADF;
  if (call === undefined || file.isStream || file.isRandom) {
    host.world.gaps.noteMissing(thread, 'io_submit for something other than a file', 'EINVAL');
    return ERROR.EINVAL;
  }
  const [isRead, isWrite] = [call === CALL.preadv, call === CALL.pwritev2];
  if ((isRead || isWrite) && (file.flags & O_ACCMODE) === Number(isRead)) return ERROR.EBADF;
  if (offset < 0) return ERROR.EINVAL;
  if (context.running + context.events.length >= context.room) return ERROR.EAGAIN;
  // The program may close its descriptors before the end.
  const keep = (at: number): number => syscall(CALL.pidfd_getfd, process.pidfd, int(at), 0);
  const eventfd = (int(block.notifies) & 1) === 0 ? null : keep(block.eventfd);
  if (eventfd !== null && eventfd < 0) return ERROR.EBADF;
  if (eventfd !== null && !new Descriptor(eventfd).isStream) {
    syscall(CALL.close, eventfd);
    return ERROR.EINVAL;
  }
  const copy = keep(block.descriptor);
  const [at, size] = [request.word(block.buffer), request.word(block.size)];
  const spans = spansOf(memory, hasSpans ? { spansAt: at, spanCount: size } : { bufferAt: at, size });
  const data = new NativeBuffer(Math.max(1, lengthOf(spans)));
  const span = new NativeBuffer(16);
  span.setWord(0, data.address);
  span.setWord(8, lengthOf(spans));
  if (isWrite) for (const [part, bytes] of partsOf(spans, data.bytes)) bytes.set(memory.read(part, bytes.length));
  context.running += 1;
  const onEnd = (result: number | null): void => {
    if (result !== null && eventfd !== null) addEvent(eventfd);
    for (const kept of eventfd === null ? [copy] : [copy, eventfd]) syscall(CALL.close, kept);
    if (result === null) return;
    const [reader] = process.threads;
    const read = data.bytes.subarray(0, isRead ? Math.min(Math.max(0, result), span.word(8)) : 0);
    for (const [part, bytes] of partsOf(spans, read)) reader?.memory.write(part, bytes);
    // The event begins with the first word of the request.
    [address, result, 0].forEach((word, index) => request.setWord(8 + 8 * index, word));
    context.events.push(request.bytes.subarray(0, 32));
    context.running -= 1;
    host.noteNews();
    for (const waiter of context.waiters) waiter.wake();
  };
  AsyncCall.start(process, { call, values: [copy, span.address, 1, offset, 0, int(block.flags) & ~hints], onEnd });
  return 0;
}

/** The address of each span, with its part of the bytes. */
function* partsOf(spans: readonly Span[], bytes: Buffer): Generator<readonly [number, Buffer]> {
  let from = 0;
  for (const { address, length } of spans) {
    yield [address, bytes.subarray(from, from + length)];
    from += length;
  }
}

function takeEvents(thread: Thread, args: Arguments<'io_getevents'>): void {
  const { contextAt, countMin, count, eventsAt, timeoutAt } = args;
  const context = contextOf(thread, contextAt);
  if (context === undefined || countMin < 0 || count < countMin) return thread.answer(-ERROR.EINVAL);
  const finish = (otherwise: number) => (): void => {
    const events = context.events.splice(0, count);
    context.waiters.delete(thread);
    thread.memory.write(eventsAt, Buffer.concat(events));
    thread.answer(contextOf(thread, contextAt) === context ? events.length || otherwise : -ERROR.EINVAL);
  };
  context.waiters.add(thread);
  thread.waitUntil({
    isReady: () => context.events.length >= countMin || contextOf(thread, contextAt) !== context,
    onReady: finish(0),
    deadline: timeoutAt === 0 ? null : thread.host.clock.after(readDuration(thread, timeoutAt)),
    onTimeout: finish(0),
    onSignal: finish(-ERROR.EINTR),
    onPause: finish(-ERROR.EINTR),
  });
}
