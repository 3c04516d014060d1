/** The kernel's asynchronous I/O. Real completions would not repeat, so each request is an `AsyncCall`. */
import { type Arguments, lengthOf, NativeBuffer, type Span, spansOf, syscall } from '#simulator/tracer';
import {
  ERRNO,
  IOCB_CMD_FDSYNC,
  IOCB_CMD_FSYNC,
  IOCB_CMD_PREAD,
  IOCB_CMD_PREADV,
  IOCB_CMD_PWRITE,
  IOCB_CMD_PWRITEV,
  IOCB_FLAG_RESFD,
  MAP_ANONYMOUS,
  MAP_PRIVATE,
  O_ACCMODE,
  PROT_READ,
  PROT_WRITE,
  RWF_HIPRI,
  RWF_NOWAIT,
  SYS,
} from '#simulator/tracer/constants';
import { io_event, iocb, iovec } from '#simulator/tracer/structures';
import { readDuration } from '../clock/time-values.ts';
import { asyncRequestsMax } from '../machine/kernel-files.ts';
import { AsyncCall } from '../processes/async-call.ts';
import { Descriptor } from '../processes/descriptor.ts';
import { addEvent } from '../processes/event-files.ts';
import type { AddressSpace } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { answering, type Handlers, handlers } from './handlers.ts';

const operations: Readonly<Record<number, Readonly<{ call: number; hasSpans?: true }>>> = {
  [IOCB_CMD_PREAD]: { call: SYS.preadv },
  [IOCB_CMD_PWRITE]: { call: SYS.pwritev2 },
  [IOCB_CMD_FSYNC]: { call: SYS.fsync },
  [IOCB_CMD_FDSYNC]: { call: SYS.fdatasync },
  [IOCB_CMD_PREADV]: { call: SYS.preadv, hasSpans: true },
  [IOCB_CMD_PWRITEV]: { call: SYS.pwritev2, hasSpans: true },
};
/** No request here has to wait before it begins. */
const hints = RWF_HIPRI | RWF_NOWAIT;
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
    if (count <= 0 || memory.readWord(resultAt) !== 0) return thread.answer(-ERRNO.EINVAL);
    if (count > asyncRequestsMax) return thread.answer(-ERRNO.EAGAIN);
    const mapping = {
      memoryAt: 0,
      size: contextBytes,
      protection: PROT_READ | PROT_WRITE,
      flags: MAP_PRIVATE | MAP_ANONYMOUS,
    };
    const address = thread.execute({ ...mapping, descriptor: -1, offset: 0 }, SYS.mmap);
    if (address < 0) return;
    const context = { room: Math.max(roomMin, 2 * count), running: 0, events: [], waiters: new Set<Thread>() };
    contexts.set(process.space, (contexts.get(process.space) ?? new Map()).set(address, context));
    memory.writeWords(resultAt, address);
    thread.answer(0);
  },
  io_destroy: (thread, { contextAt }) => {
    const context = contextOf(thread, contextAt);
    if (context === undefined) return thread.answer(-ERRNO.EINVAL);
    contexts.get(thread.process.space)?.delete(contextAt);
    for (const waiter of context.waiters) waiter.wake();
    context.waiters.add(thread);
    thread.waitUntil({
      isReady: () => context.running === 0,
      onReady: () => thread.execute({ memoryAt: contextAt, size: contextBytes }, SYS.munmap),
    });
  },
  io_submit: (thread, { contextAt, count, listAt }) => {
    const context = contextOf(thread, contextAt);
    if (context === undefined || count < 0) return thread.answer(-ERRNO.EINVAL);
    for (let done = 0; done < count; done += 1) {
      const error = submit(thread, context, thread.memory.readWord(listAt + 8 * done));
      if (error !== 0) return thread.answer(done || -error);
    }
    thread.answer(count);
  },
  io_getevents: takeEvents,
  io_cancel: answering(-ERRNO.EINVAL), // Linux cancels no request for a file
});

function contextOf({ process }: Thread, address: number): Context | undefined {
  return contexts.get(process.space)?.get(address);
}

/** Returns an error number, or 0. */
function submit(thread: Thread, context: Context, address: number): number {
  const { process, memory, host } = thread;
  const request = memory.read(address, iocb.sizeof);
  const opcode = iocb.aio_lio_opcode.get(request);
  const offset = iocb.aio_offset.get(request);
  const { call, hasSpans } = operations[opcode] ?? {};
  const file = thread.inspect(iocb.aio_fildes.get(request));
  if (file === null) return ERRNO.EBADF;
  if (call === undefined || file.isStream || file.isRandom) {
    host.world.gaps.noteMissing(thread, 'io_submit for something other than a file', 'EINVAL');
    return ERRNO.EINVAL;
  }
  const isRead = call === SYS.preadv;
  const isWrite = call === SYS.pwritev2;
  if ((isRead || isWrite) && (file.flags & O_ACCMODE) === Number(isRead)) return ERRNO.EBADF;
  if (offset < 0) return ERRNO.EINVAL;
  if (context.running + context.events.length >= context.room) return ERRNO.EAGAIN;
  // The program may close its descriptors before the end.
  const keep = (descriptor: number): number => syscall(SYS.pidfd_getfd, process.pidfd, descriptor, 0);
  const eventfd = (iocb.aio_flags.get(request) & IOCB_FLAG_RESFD) === 0 ? null : keep(iocb.aio_resfd.get(request));
  if (eventfd !== null && eventfd < 0) return ERRNO.EBADF;
  if (eventfd !== null && !new Descriptor(eventfd).isStream) {
    syscall(SYS.close, eventfd);
    return ERRNO.EINVAL;
  }
  const copy = keep(iocb.aio_fildes.get(request));
  const at = iocb.aio_buf.get(request);
  const size = iocb.aio_nbytes.get(request);
  const spans = spansOf(memory, hasSpans ? { spansAt: at, spanCount: size } : { bufferAt: at, size });
  const data = new NativeBuffer(Math.max(1, lengthOf(spans)));
  const span = new NativeBuffer(iovec.sizeof);
  iovec.iov_base.set(span.bytes, data.address);
  iovec.iov_len.set(span.bytes, lengthOf(spans));
  if (isWrite) for (const [part, bytes] of partsOf(spans, data.bytes)) bytes.set(memory.read(part, bytes.length));
  context.running += 1;
  const onEnd = (result: number | null): void => {
    if (result !== null && eventfd !== null) addEvent(eventfd);
    for (const kept of eventfd === null ? [copy] : [copy, eventfd]) syscall(SYS.close, kept);
    if (result === null) return;
    const [reader] = process.threads;
    const read = data.bytes.subarray(0, isRead ? Math.min(Math.max(0, result), iovec.iov_len.get(span.bytes)) : 0);
    for (const [part, bytes] of partsOf(spans, read)) reader?.memory.write(part, bytes);
    context.events.push(io_event.encode({ data: iocb.aio_data.slice(request), obj: address, res: result }));
    context.running -= 1;
    host.noteChange();
    for (const waiter of context.waiters) waiter.wake();
  };
  AsyncCall.start(process, {
    call,
    values: [copy, span.address, 1, offset, 0, iocb.aio_rw_flags.get(request) & ~hints],
    onEnd,
  });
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
  if (context === undefined || countMin < 0 || count < countMin) return thread.answer(-ERRNO.EINVAL);
  const finish = (otherwise: number) => (): void => {
    const events = context.events.splice(0, count);
    context.waiters.delete(thread);
    thread.memory.write(eventsAt, Buffer.concat(events));
    thread.answer(contextOf(thread, contextAt) === context ? events.length || otherwise : -ERRNO.EINVAL);
  };
  context.waiters.add(thread);
  thread.waitUntil({
    isReady: () => context.events.length >= countMin || contextOf(thread, contextAt) !== context,
    onReady: finish(0),
    deadline: timeoutAt === 0 ? null : thread.host.clock.after(readDuration(thread, timeoutAt)),
    onTimeout: finish(0),
    onSignal: finish(-ERRNO.EINTR),
    onPause: finish(-ERRNO.EINTR),
  });
}
